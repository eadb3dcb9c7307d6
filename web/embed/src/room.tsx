import { KodamaProvider } from "@kodama/react";
import { createRoot } from "react-dom/client";
import { fetchToken } from "./host-page";
import { Widget } from "./Widget";

createRoot(document.getElementById("root") as HTMLElement).render(
  <KodamaProvider
    baseUrl={new URL("..", location.href).href}
    tokenUrl="data-token"
    tokenFetch={fetchToken}
    language={navigator.language}
  >
    <Widget />
  </KodamaProvider>,
);
