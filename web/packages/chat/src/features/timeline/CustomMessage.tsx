import { Component, type ReactNode } from "react";

interface Props {
  readonly id: string;
  /** The message's text. */
  readonly fallback: ReactNode;
  readonly children: ReactNode;
}

/**
 * Contains an application's component for a message type, with the application's styles. Users choose
 * a message's `data`, so a component that throws is replaced by the message's text.
 */
export class CustomMessage extends Component<Props, { readonly hasFailed: boolean }> {
  override state = { hasFailed: false };

  static getDerivedStateFromError() {
    return { hasFailed: true };
  }

  override render(): ReactNode {
    const { id, fallback, children } = this.props;
    return this.state.hasFailed ? (
      fallback
    ) : (
      <div id={id} className="kodama-custom">
        {children}
      </div>
    );
  }
}
