import { Inbox } from "./Inbox";

export default function Page() {
  return <Inbox />;
}
