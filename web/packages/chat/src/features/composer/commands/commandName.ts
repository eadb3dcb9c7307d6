/**
 * Returns the first word after a leading slash, unless it is a path, a file name or a number, such
 * as `/etc/hosts`.
 */
export function commandNameIn(content: string): string | undefined {
  const name = /^[/／](\p{L}\S*)/u.exec(content)?.[1];
  return name && !/[/／\\]|\.\w/.test(name) ? name : undefined;
}
