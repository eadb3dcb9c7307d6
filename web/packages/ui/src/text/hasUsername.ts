/** Whether a user has a username that means something to people. One that the server generated does not. */
export function hasUsername(user: {
  readonly userId: string | null;
  readonly username: string;
}): boolean {
  return user.username !== "" && user.username !== `user-${user.userId}`;
}
