export const dynamic = "force-dynamic";

export function GET() {
  return new Response(process.env.CHAT_TOKEN);
}
