import { IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Image } from "lucide-react";
import { type ReactNode, useRef } from "react";

/**
 * The buttons before the text, with the file chooser and the photo button of phones. The layout
 * treats the next element as the text, and their parent as the row.
 */
export function LeadingButtons({
  onAttach,
  children,
}: {
  readonly onAttach: (files: readonly File[]) => void;
  /** Renders the control that attaches files of any type. */
  readonly children: (chooseFiles: () => void) => ReactNode;
}) {
  const t = useT();
  const chooser = useRef<HTMLInputElement>(null);
  const choose = (accept: string) => {
    chooser.current?.setAttribute("accept", accept);
    chooser.current?.click();
  };
  return (
    <div data-leading className="flex shrink-0">
      <input
        ref={chooser}
        type="file"
        multiple
        hidden
        onChange={({ target }) => {
          onAttach([...(target.files ?? [])]);
          target.value = ""; // allows selecting the same file again
        }}
      />
      {children(() => choose(""))}
      <IconButton
        label={t("composer.photo")}
        data-media-button
        // Without `capture`, a phone offers both the camera and the photo library.
        onClick={() => choose("image/*")}
        className="md:hidden"
      >
        <Image size={20} aria-hidden="true" />
      </IconButton>
    </div>
  );
}
