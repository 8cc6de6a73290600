package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.AccessCommand.CreateUser;
import io.hadron.core.cluster.AccessCommand.DeleteUser;
import io.hadron.core.cluster.AccessCommand.SetPassword;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.state.AccessEntry.UserEntry;
import io.hadron.core.cluster.state.AccessLimits;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.UserInfo;

/** Creates and deletes users, and sets their passwords. */
final class UserApplier {
    private final MetadataEditor editor;
    private final AccessEdits edits;

    UserApplier(MetadataEditor editor, AccessEdits edits) {
        this.editor = editor;
        this.edits = edits;
    }

    MetadataOutcome apply(CreateUser command) {
        var request =
                new AccessEdits.Request(
                        command.requestId(),
                        "create user " + command.name() + command.roles(),
                        command.timeMs());
        UserInfo draft = user(0, command);
        return edits.checkNew(request)
                .or(() -> edits.checkRoles(draft.ref(), draft.roles()))
                .or(() -> edits.checkRoom(0, AccessLimits.bytes(draft)))
                .orElseGet(() -> create(command, request));
    }

    MetadataOutcome apply(SetPassword command) {
        var request =
                new AccessEdits.Request(
                        command.requestId(), "set password " + command.name(), command.timeMs());
        return edits.checkNew(request).orElseGet(() -> setPassword(command, request));
    }

    MetadataOutcome apply(DeleteUser command) {
        var request =
                new AccessEdits.Request(
                        command.requestId(), "delete user " + command.name(), command.timeMs());
        return edits.checkNew(request).orElseGet(() -> delete(command, request));
    }

    private MetadataOutcome create(CreateUser command, AccessEdits.Request request) {
        UserInfo old = editor.access().user(command.name());
        if (old != null) {
            return AccessEdits.rejected(
                    ProblemCode.ALREADY_EXISTS,
                    old.ref() + " exists already",
                    "choose another name, or set a new password: hadron user passwd " + old.name());
        }
        if (editor.access().users().size() >= AccessLimits.MAX_USERS) {
            return AccessEdits.rejected(
                    ProblemCode.LIMIT_EXCEEDED,
                    "there are already " + AccessLimits.MAX_USERS + " users",
                    "delete some, or let people log in through an Issuer");
        }
        UserInfo user = user(editor.nextObjectId().value(), command);
        editor.put(new UserEntry(user));
        return edits.completed(
                request,
                new AppliedChange(user.ref(), ChangeAction.CREATE, user.id(), user.revision()));
    }

    private MetadataOutcome setPassword(SetPassword command, AccessEdits.Request request) {
        UserInfo old = editor.access().user(command.name());
        if (old == null) {
            return unknown(command.name());
        }
        if (old.id() != command.id() || old.revision() != command.revision()) {
            return AccessEdits.changedMeanwhile(old.ref());
        }
        UserInfo user = old.withPassword(command.password(), command.timeMs());
        editor.put(new UserEntry(user));
        AccessEdits.endSessions(editor, user.id());
        return edits.completed(
                request,
                new AppliedChange(user.ref(), ChangeAction.CHANGE, user.id(), user.revision()));
    }

    private MetadataOutcome delete(DeleteUser command, AccessEdits.Request request) {
        UserInfo user = editor.access().user(command.name());
        if (user == null) {
            return unknown(command.name());
        }
        if (user.id() != command.id()) {
            return AccessEdits.changedMeanwhile(user.ref());
        }
        editor.remove(new UserEntry(user));
        AccessEdits.endSessions(editor, user.id());
        return edits.completed(
                request, new AppliedChange(user.ref(), ChangeAction.DELETE, user.id(), 0));
    }

    private static UserInfo user(long id, CreateUser command) {
        return new UserInfo(
                id,
                1,
                command.name(),
                command.password(),
                command.roles(),
                command.createdBy(),
                command.timeMs(),
                command.timeMs());
    }

    private static MetadataOutcome unknown(String name) {
        return AccessEdits.rejected(
                ProblemCode.UNKNOWN_OBJECT,
                "there is no user " + name,
                "list the users with: hadron user list");
    }
}
