import { useChat } from "@kodama/chat";
import type { Group } from "@kodama/client";
import { ProblemError } from "@kodama/client";
import { Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { FormDialog } from "@kodama/ui/requests";
import { isRoomName, isUsername, MAX_ROOM_NAME } from "@kodama/ui/text";
import { useRef, useState } from "react";
import { GroupRooms } from "./GroupRooms";

/** Creates a group, or changes its name, handle and rooms. */
export function GroupDialog({
  group,
  onSaved,
  onClose,
}: {
  readonly group?: Group;
  readonly onSaved: (group: Group) => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { groups } = useChat().client.api.admin;
  const [name, setName] = useState(group?.name ?? "");
  const [typed, setTyped] = useState(group?.handle ?? "");
  const [roomIds, setRoomIds] = useState(group?.roomIds ?? []);
  const [taken, setTaken] = useState<string>();
  const handleField = useRef<HTMLInputElement>(null);
  const handle = typed.trim().replace(/^[@＠]/, "");
  const isTaken = handle === taken || /^(all|here)$/i.test(handle.normalize("NFKC"));
  const handleError = isTaken
    ? t("groups.handle.taken")
    : isUsername(handle)
      ? undefined
      : t("error.username.form");
  // A name from a directory follows the directory's rules.
  const isNameValid = name === group?.name || isRoomName(name);

  const save = async () => {
    const fields = { name: name.trim(), handle, roomIds };
    try {
      onSaved(
        await (group
          ? groups.update(group.groupId, name === group.name ? { handle, roomIds } : fields)
          : groups.create(fields)),
      );
      return true;
    } catch (error) {
      if (!(error instanceof ProblemError && error.code === "username_taken")) {
        throw error;
      }
      setTaken(handle);
      handleField.current?.focus();
      return false;
    }
  };
  return (
    <FormDialog
      title={t(group ? "groups.edit" : "groups.create")}
      action={t(group ? "app.save" : "create.submit")}
      isValid={isNameValid && !handleError}
      onSubmit={save}
      onClose={onClose}
    >
      <Field
        data-autofocus
        label={t("create.name")}
        autoComplete="off"
        error={
          name === "" || isNameValid ? undefined : t("error.roomName.form", { max: MAX_ROOM_NAME })
        }
        value={name}
        onChange={(event) => setName(event.target.value)}
      />
      <Field
        ref={handleField}
        label={t("groups.handle")}
        hint={t("groups.handle.hint", { handle: handle || "sales" })}
        error={handle === "" ? undefined : handleError}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
      />
      <GroupRooms chosen={roomIds} onChange={setRoomIds} />
    </FormDialog>
  );
}
