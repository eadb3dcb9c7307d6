import { type ReactNode, type SyntheticEvent, useCallback, useState } from "react";
import { createPortal } from "react-dom";

const stop = (event: Event | SyntheticEvent) => event.stopPropagation();

/**
 * Keeps its children out of a `<form>` of the page. A field belongs to the nearest form, so the
 * children get one of their own, at which their events stop. They are rendered through a portal,
 * because React warns about nested forms, and a `submit` event does not bubble past an outer form to
 * React's root.
 */
export function FormBoundary({ children }: { readonly children: ReactNode }) {
  const [{ form, container }] = useState(createForm);
  const attach = useCallback((parent: HTMLElement | null) => parent?.append(form), [form]);
  return (
    <>
      <div ref={attach} className="contents" />
      {createPortal(
        // React bubbles events through a portal.
        <div
          onChange={stop}
          onInput={stop}
          onInvalid={stop}
          onReset={stop}
          onSubmit={stop}
          className="contents"
        >
          {children}
        </div>,
        container,
      )}
    </>
  );
}

function createForm() {
  const form = document.createElement("form");
  const container = form.appendChild(document.createElement("div"));
  form.noValidate = true;
  form.className = container.className = "contents";
  // Enter in a field that is in no other form submits this one.
  form.addEventListener("submit", (event) => event.preventDefault());
  for (const type of ["change", "input", "reset", "submit"]) {
    form.addEventListener(type, stop);
  }
  return { form, container };
}
