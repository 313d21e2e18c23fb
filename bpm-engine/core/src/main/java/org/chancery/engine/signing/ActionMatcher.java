package org.chancery.engine.signing;

import static org.chancery.engine.signing.MismatchException.require;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.documents.AuthoredRowReader;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.record.RecordDigests;

/**
 * Compares a record with a command that has no form: a standard action, a comment or a document.
 *
 * @param acting the command's user, or the principal for whom they act
 * @param salt that of the command's case
 */
record ActionMatcher(ServiceCall command, Actor acting, CaseEntity file, byte[] salt, OpenedRecord record) {

    /** @param instance the activity instance of the command's task; empty if it names none */
    void matchEvent(ParsedTransition event, Optional<String> instance) {
        require(
                event.inherited("case").equals(RecordDigests.pseudonym(salt, file.number())),
                "it acts in another case");
        require(
                instance.stream().allMatch(id -> event.text("instance").equals(RecordDigests.activityTag(salt, id))),
                "it acts on another task");
        expectedMembers()
                .forEach((member, value) ->
                        require(event.text(member).equals(value), "it changes the member " + member));
    }

    private Map<String, String> expectedMembers() {
        List<Object> arguments = command.arguments();
        return switch (name()) {
            case "standard-actions.ask-applicant" -> Map.of("kind", "APPLICANT");
            case "standard-actions.ask-colleague" ->
                Map.of(
                        "kind",
                        arguments.get(3).equals(true) ? "APPROVAL" : "OPINION",
                        "to",
                        RecordDigests.personKey(salt, ((Actor) arguments.get(2)).personId()));
            case "standard-actions.send-back" -> Map.of("to", text(2));
            case "standard-actions.answer" -> Map.of("request", text(2), "result", text(3));
            case "standard-actions.answer-with-corrections" -> Map.of("request", text(2), "result", "ANSWERED");
            case "standard-actions.withdraw-request" -> Map.of("request", text(2), "result", "WITHDRAWN");
            case "parties.replace-invitation" -> Map.of("party", text(2));
            default -> Map.of();
        };
    }

    /** Compares the rows of a table that {@linkplain AuthoredTables names authors}. They must be one row of this case. */
    void matchRows(List<RowImage> images, AuthoredRowReader reader) {
        RowImage first = images.getFirst();
        require(
                first.key()[0].equals(file.number())
                        && images.stream().allMatch(row -> Arrays.equals(row.key(), first.key())),
                "it writes other rows in its user's name");
        String table = first.table().name();
        if (!table.matches("CH_COMMENT|CH_DOCUMENT")) {
            return;
        }
        boolean withdraws = name().startsWith("documents.withdraw-");
        for (RowImage update : images.subList(withdraws ? 0 : 1, images.size())) {
            require(
                    update.change() == RowImage.Change.UPDATE
                            && update.columns().length == 1
                            && update.value(withdraws ? "WITHDRAWN_AT_" : "SHARED_") != null,
                    "it alters a row of " + table);
        }
        if (withdraws) {
            require(first.key()[1].equals(text(2)), "it withdraws something else");
            return;
        }
        boolean forApplicant = acting.worksAtCounter() && file.applicant().equals(first.value("BY_"));
        require(
                first.change() == RowImage.Change.INSERT
                        && first.value("WITHDRAWN_AT_") == null
                        && (acting.personId().equals(first.value("BY_"))
                                || forApplicant && table.equals("CH_DOCUMENT")),
                "it names another author");
        require(hasRightReaders(images), "it is for other readers");
        require(
                table.equals("CH_DOCUMENT")
                        ? reader.commitsTo(
                                first, text(3), (byte[]) command.arguments().get(4))
                        : reader.readComment(first)
                                .equals(Optional.of(text(textPosition()).strip())),
                "it changes what its user has written");
    }

    private boolean hasRightReaders(List<RowImage> images) {
        RowImage row = images.getFirst();
        boolean byApplicant = file.applicant().equals(row.value("BY_"));
        boolean shared = images.stream().anyMatch(image -> image.value("SHARED_") instanceof Long flag && flag == 1);
        if (row.table().name().equals("CH_DOCUMENT")) {
            return List.of("", text(2)).contains(Objects.toString(row.value("FIELD_"), ""))
                    && (byApplicant || acting.organisation().equals(row.value("ORG_")));
        }
        return byApplicant
                ? shared && (!name().endsWith("send-message") || text(2).equals(row.value("ORG_")))
                : shared == name().matches(".*(ask-applicant|send-message)")
                        && acting.organisation().equals(row.value("ORG_"));
    }

    private int textPosition() {
        return switch (name()) {
            case "documents.comment" -> 2;
            case "standard-actions.answer-with-corrections" -> 3;
            default -> command.arguments().size() - 1;
        };
    }

    private String name() {
        return command.command().orElseThrow().value();
    }

    private String text(int position) {
        return command.arguments().get(position).toString();
    }
}
