/** Messages of which this person has pressed a button: there is an answer to show, also where the buttons are gone by then. */
export const pressedMessages = new Set<string>();
