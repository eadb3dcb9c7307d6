declare module "virtual:emoji" {
  const lines: string;
  export default lines;
  export const keywords: Record<string, () => Promise<{ default: string }>>;
}
