room_models:
  erasure: none
  retention: none
  hold: none
  export: omitted
  not_exported: Whether a room may use the language model
  expiry: follows rooms
