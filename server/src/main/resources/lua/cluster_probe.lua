-- Does nothing. Redis in cluster mode rejects the call because KEYS belong to different hash slots.
return {}
