import { useChat } from "@kodama/chat";
import { type Bot, type ManifestPreview, ProblemError } from "@kodama/client";
import { TextAreaField } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useEffect, useRef, useState } from "react";
import { IntegrationDialog, isIntegrationName, NameField, UrlField } from "../IntegrationDialog";
import {
  FeatureLists,
  hasMessageRight,
  NameList,
  RightsField,
  rightsOf,
  toRightFields,
  UsernameField,
} from "./BotFields";
import { useBotVariables } from "./botSecrets";

const UNSUPPORTED_TYPES = ["scope", "event", "feature", "user_scope", "user_event"] as const;

/** A previewed manifest, with the administrator's changes. */
interface Review {
  readonly manifest: string;
  readonly preview: ManifestPreview;
  readonly displayName: string;
  readonly username: string;
  readonly url: string;
  readonly rights: readonly string[];
}

/** Creates a bot from a Slack app manifest, or updates the given one, after a review. */
export function ManifestDialog({
  bot,
  onChanged,
  onClose,
}: {
  readonly bot: Bot | undefined;
  readonly onChanged: () => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { bots: api } = useChat().client.api.admin;
  const variablesOf = useBotVariables();
  const [manifest, setManifest] = useState("");
  const [lastReview, setReview] = useState<Review>();
  const review = lastReview?.manifest === manifest ? lastReview : undefined;
  const [problem, setProblem] = useState<string>();
  // The server's text names the line or the key, so it is shown in every language.
  const explain = (cause: unknown) => {
    if (!(cause instanceof ProblemError && cause.code === "invalid")) {
      throw cause;
    }
    setProblem(t("bots.manifest.invalid", { detail: cause.detail }));
  };
  const submit = async () => {
    if (!review) {
      const preview = await api.previewManifest(manifest).catch(explain);
      if (!preview) {
        return undefined;
      }
      const { displayName, username } = bot ?? preview;
      setReview({
        manifest,
        preview,
        displayName,
        username,
        url: preview.url ?? bot?.url ?? "",
        rights: rightsOf(preview),
      });
      return undefined;
    }
    const fields = {
      manifest,
      displayName: review.displayName.trim(),
      url: review.url.trim(),
      ...toRightFields(review.rights),
    };
    const saved = await (bot
      ? api.change(bot.userId, fields)
      : api.add({ ...fields, username: review.username.trim() }));
    onChanged();
    return variablesOf(saved);
  };
  const action = bot ? "app.save" : "bots.add";
  return (
    <IntegrationDialog
      title={bot?.displayName ?? t("bots.manifest.add")}
      hint={t("bots.manifest.hint")}
      add={t(review ? action : "bots.manifest.review")}
      isValid={
        review
          ? isIntegrationName(review.displayName) &&
            review.username.trim() !== "" &&
            hasMessageRight(review.rights)
          : manifest.trim() !== ""
      }
      onAdd={submit}
      onClose={onClose}
    >
      <div className="[&_textarea]:font-mono md:[&_textarea]:text-fine">
        <TextAreaField
          data-autofocus
          label={t("bots.manifest")}
          value={manifest}
          error={problem}
          rows={review ? 2 : 10}
          dir="ltr"
          wrap="off"
          autoCapitalize="none"
          spellCheck={false}
          onChange={({ target }) => {
            setManifest(target.value);
            setProblem(undefined);
          }}
        />
      </div>
      {review && (
        <ReviewFields
          bot={bot}
          review={review}
          onChange={(change) => setReview({ ...review, ...change })}
        />
      )}
    </IntegrationDialog>
  );
}

function ReviewFields({
  bot,
  review,
  onChange,
}: {
  readonly bot: Bot | undefined;
  readonly review: Review;
  readonly onChange: (change: Partial<Review>) => void;
}) {
  const t = useT();
  const { preview } = review;
  const section = useRef<HTMLElement>(null);
  // Otherwise a second Enter on the button would accept the rights unread.
  useEffect(() => section.current?.focus({ preventScroll: true }), []);
  const current = bot ? rightsOf(bot) : [];
  const noteOf = (right: string) => {
    const reason = preview.reasons.find((one) => one.right === right);
    return reason ? (
      <>
        {bot && !current.includes(right) && (
          <b className="me-2 text-ink">{t("bots.manifest.newRight")}</b>
        )}
        <span translate="no">{reason.neededBy.join(", ")}</span>
      </>
    ) : (
      t("bots.manifest.unusedRight")
    );
  };
  const urlHint =
    preview.placeholderUrl && preview.url === undefined
      ? t("bots.manifest.placeholder", { url: preview.placeholderUrl })
      : t("bots.slack.url.hint");
  return (
    <section
      ref={section}
      tabIndex={-1}
      aria-label={t("bots.manifest.review")}
      className="space-y-4 wrap-anywhere outline-none"
    >
      {preview.unsupported.length === 0 ? (
        <p className="text-sm text-ink-soft">{t("bots.manifest.supported")}</p>
      ) : (
        <div className="space-y-2 rounded-lg bg-danger-soft px-3 py-2.5">
          {UNSUPPORTED_TYPES.map((type) => (
            <NameList
              key={type}
              label={t(`bots.manifest.unsupported.${type}`)}
              names={preview.unsupported.filter((one) => one.type === type).map(({ name }) => name)}
            />
          ))}
        </div>
      )}
      {preview.url !== "" && (
        <UrlField
          label={t("bots.url")}
          hint={urlHint}
          value={review.url}
          onChange={(url) => onChange({ url })}
        />
      )}
      {preview.url === "" && (
        <p className="text-sm text-ink-soft">{t("bots.manifest.socketMode")}</p>
      )}
      <RightsField
        offered={[...rightsOf(preview), ...current]}
        value={review.rights}
        onChange={(rights) => onChange({ rights })}
        noteOf={noteOf}
      />
      <NameField
        label={t("auth.displayName")}
        value={review.displayName}
        onChange={(displayName) => onChange({ displayName })}
      />
      {!bot && (
        <UsernameField value={review.username} onChange={(username) => onChange({ username })} />
      )}
      <NameList
        label={t("commands.title")}
        names={preview.commands.map(({ name }) => `/${name}`)}
      />
      <FeatureLists features={preview.features} />
    </section>
  );
}
