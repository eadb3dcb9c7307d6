import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "../test.js";
import type { Desktop } from "./desktop.js";

/** Turns off the tip of the day and the first-run notices, which would take the focus. */
const SETTINGS = `<?xml version="1.0" encoding="UTF-8"?>
<oor:items xmlns:oor="http://openoffice.org/2001/registry">
  <item oor:path="/org.openoffice.Office.Common/Misc">
    <prop oor:name="ShowTipOfTheDay"><value>false</value></prop>
    <prop oor:name="FirstRun"><value>false</value></prop>
  </item>
  <item oor:path="/org.openoffice.Setup/Product">
    <prop oor:name="ooSetupLastVersion"><value>99.9</value></prop>
  </item>
</oor:items>`;

/** A window of LibreOffice Writer or Calc. */
export class OfficeDocument {
  readonly #desktop: Desktop;
  readonly #name: string;

  private constructor(desktop: Desktop, name: string) {
    this.#desktop = desktop;
    this.#name = name;
  }

  /** Opens a copy of a file in `documents`, with a new profile. LibreOffice stops with the desktop. */
  static async open(desktop: Desktop, name: string): Promise<OfficeDocument> {
    const profile = `${name}-profile`;
    await desktop.writeFile(`${profile}/user/registrymodifications.xcu`, SETTINGS);
    const content = await readFile(join(import.meta.dirname, "documents", name), "utf8");
    await desktop.writeFile(name, content);
    desktop.start(
      ...["env", "SAL_USE_VCLPLUGIN=gtk3", "soffice", "--nologo", "--norestore"],
      ...[`-env:UserInstallation=file://${desktop.path(profile)}`, desktop.path(name)],
    );
    await desktop.focusWindow(`^${name}`);
    return new OfficeDocument(desktop, name);
  }

  /**
   * Selects with the keys, starting at the top of the document, and copies the selection. LibreOffice
   * ignores keys while it loads, so this presses them until the clipboard's text matches.
   */
  async copy(keys: readonly string[], text: RegExp): Promise<void> {
    const copySelection = async () => {
      await this.#desktop.focusWindow(`^${this.#name}`);
      await this.#desktop.press("Escape", "ctrl+Home", ...keys, "ctrl+c");
      return this.#desktop.run("xclip", "-selection", "clipboard", "-out");
    };
    await expect.poll(copySelection).toMatch(text);
  }
}
