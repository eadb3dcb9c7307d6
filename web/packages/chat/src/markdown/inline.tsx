import { type ComponentType, createContext, type ReactNode, useContext } from "react";
import { TextRun } from "./TextRun";
import type { Block, Inline } from "./tree";

/** Set within a text whose checklists the user may change. */
export const ChecklistContext = createContext<
  { readonly source: string; readonly onCheck: (source: string) => void } | undefined
>(undefined);

/** Supplies the component that renders mentions. This module has no user data. */
export const MentionContext = createContext<
  ComponentType<{ readonly text: string; readonly userId: string | null }>
>(({ text }) => <strong>{text}</strong>);

interface LinkProps {
  readonly href: string;
  readonly children: ReactNode;
}

export function TextLink({ href, children }: LinkProps) {
  return (
    <a
      href={href}
      title={href}
      target="_blank"
      rel="noopener noreferrer nofollow"
      className="break-words underline decoration-current/40 underline-offset-2 hover:decoration-current"
    >
      {children}
    </a>
  );
}

/** Supplies the component that renders a link whose label starts with `#`. */
export const ChannelLabelContext = createContext<ComponentType<LinkProps>>(TextLink);

function LinkNode({ href, children }: Extract<Inline, { kind: "link" }>) {
  const ChannelLink = useContext(ChannelLabelContext);
  const [first] = children;
  const Shown = first?.kind === "text" && first.text.startsWith("#") ? ChannelLink : TextLink;
  return <Shown href={href}>{children.map(renderInline)}</Shown>;
}

function MentionNode(props: { readonly text: string; readonly userId: string | null }) {
  const Shown = useContext(MentionContext);
  return <Shown {...props} />;
}

/** Only the parser produces other blocks, so their components are loaded with it. */
export function renderParagraph(block: Block, index: number): ReactNode {
  return (
    block.kind === "paragraph" && (
      <p key={index} className="typed not-first:mt-2">
        {block.children.map(renderInline)}
      </p>
    )
  );
}

export function renderInline(node: Inline, index: number): ReactNode {
  switch (node.kind) {
    case "text":
      return <TextRun key={index} text={node.text} />;
    case "break":
      return <br key={index} />;
    case "name":
      return <MentionNode key={index} text={node.text} userId={node.userId} />;
    case "code":
      return (
        <code
          key={index}
          translate="no"
          className="rounded border border-current/15 bg-current/8 px-1 py-px font-mono text-[0.85em] break-words"
        >
          {node.text}
        </code>
      );
    case "strong":
      return <strong key={index}>{node.children.map(renderInline)}</strong>;
    case "emphasis":
      return <em key={index}>{node.children.map(renderInline)}</em>;
    case "strike":
      return <s key={index}>{node.children.map(renderInline)}</s>;
    case "link":
      return <LinkNode key={index} {...node} />;
  }
}
