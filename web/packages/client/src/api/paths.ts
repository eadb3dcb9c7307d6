export function roomPath(roomId: string): string {
  return `/rooms/${encodeURIComponent(roomId)}`;
}

export function messagePath(roomId: string, seq: number): string {
  return `${roomPath(roomId)}/messages/${seq}`;
}

export function adminUserPath(userId: string): string {
  return `/admin/users/${encodeURIComponent(userId)}`;
}
