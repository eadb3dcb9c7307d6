import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import Marketplace from "./Marketplace.jsx";

const kodamaUrl = document.querySelector("meta[name=kodama-url]").content;
createRoot(document.getElementById("root")).render(<StrictMode><Marketplace kodamaUrl={kodamaUrl} /></StrictMode>);
