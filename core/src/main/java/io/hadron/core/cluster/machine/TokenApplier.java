package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.AccessCommand.CreateToken;
import io.hadron.core.cluster.AccessCommand.NoteTokenUse;
import io.hadron.core.cluster.AccessCommand.ReplaceAdminToken;
import io.hadron.core.cluster.AccessCommand.RevokeToken;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.state.AccessEntry.TokenEntry;
import io.hadron.core.cluster.state.AccessLimits;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.model.BuiltInRoles;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates and revokes access tokens, and records their use. */
final class TokenApplier {
    private final MetadataEditor editor;
    private final AccessEdits edits;

    TokenApplier(MetadataEditor editor, AccessEdits edits) {
        this.editor = editor;
        this.edits = edits;
    }

    MetadataOutcome apply(CreateToken command) {
        TokenInfo old = editor.access().token(command.name());
        if (old != null && old.hash().equals(command.hash())) {
            return AccessEdits.repeated(editor);
        }
        if (old != null && !old.isExpired(command.timeMs())) {
            return AccessEdits.rejected(
                    ProblemCode.ALREADY_EXISTS,
                    old.ref() + " exists already",
                    "choose another name, or revoke it first: hadron token revoke "
                            + old.name()
                            + " --yes");
        }
        TokenInfo draft = token(0, command);
        long bytes = AccessLimits.bytes(draft) - (old == null ? 0 : AccessLimits.bytes(old));
        return edits.checkUnused(command.hash())
                .or(() -> edits.checkRoles(draft.ref(), draft.roles()))
                .or(() -> edits.checkRoom(old == null ? 1 : 0, bytes))
                .orElseGet(() -> create(command, old));
    }

    MetadataOutcome apply(ReplaceAdminToken command) {
        TokenInfo old = editor.access().token(TokenInfo.ADMIN);
        if (old != null && old.hash().equals(command.hash())) {
            return AccessEdits.repeated(editor);
        }
        var admin =
                new CreateToken(
                        TokenInfo.ADMIN,
                        command.hash(),
                        List.of(BuiltInRoles.ADMIN),
                        command.createdBy(),
                        0,
                        command.timeMs(),
                        command.verifier());
        return edits.checkUnused(command.hash()).orElseGet(() -> create(admin, old));
    }

    MetadataOutcome apply(RevokeToken command) {
        var request =
                new AccessEdits.Request(
                        command.requestId(), "revoke token " + command.name(), command.timeMs());
        return edits.checkNew(request).orElseGet(() -> revoke(command, request));
    }

    MetadataOutcome apply(NoteTokenUse command) {
        for (TokenHash hash : command.hashes()) {
            TokenInfo token = editor.access().token(hash);
            if (token != null && token.isUseDue(command.timeMs())) {
                editor.put(new TokenEntry(token.usedAt(command.timeMs())));
            }
        }
        return AccessEdits.done(editor);
    }

    private MetadataOutcome create(CreateToken command, @Nullable TokenInfo old) {
        if (old != null) {
            remove(old);
        }
        TokenInfo token = token(editor.nextObjectId().value(), command);
        editor.put(new TokenEntry(token));
        ChangeAction action = old == null ? ChangeAction.CREATE : ChangeAction.REPLACE;
        return edits.completed(
                new AccessEdits.Request("", "", command.timeMs()),
                new AppliedChange(token.ref(), action, token.id(), 1));
    }

    private MetadataOutcome revoke(RevokeToken command, AccessEdits.Request request) {
        TokenInfo token = editor.access().token(command.name());
        if (token == null) {
            return AccessEdits.rejected(
                    ProblemCode.UNKNOWN_OBJECT,
                    "there is no token " + command.name(),
                    "list the tokens with: hadron token list");
        }
        if (token.id() != command.id()) {
            return AccessEdits.changedMeanwhile(token.ref());
        }
        remove(token);
        return edits.completed(
                request, new AppliedChange(token.ref(), ChangeAction.DELETE, token.id(), 0));
    }

    private void remove(TokenInfo token) {
        editor.remove(new TokenEntry(token));
        AccessEdits.endSessions(editor, token.id());
        edits.revoke(token.hash(), false);
    }

    private static TokenInfo token(long id, CreateToken command) {
        return new TokenInfo(
                id,
                command.name(),
                command.hash(),
                command.roles(),
                command.createdBy(),
                command.timeMs(),
                command.expiresMs(),
                0,
                command.verifier());
    }
}
