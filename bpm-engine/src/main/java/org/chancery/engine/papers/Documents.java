package org.chancery.engine.papers;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Papers.Content;
import org.chancery.engine.Papers.Document;
import org.chancery.engine.Papers.State;
import org.chancery.engine.Papers.Type;
import org.chancery.engine.RecordId;
import org.chancery.engine.Tasks;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTransitions;

/**
 * The documents of cases. Who may open one follows {@link CaseRights}: the applicant all; a department its own
 * organisation's, and the applicant's while it has an open task; whoever only sees the case, none.
 */
record Documents(Folders folders, Tasks tasks, Contents contents, Admission admission) {

    private static final int SALT = 16;

    List<Document> of(Connection connection, Reader reader) {
        List<DocumentRow> rows = DocumentRow.of(connection, reader.number());
        boolean atWork = !rows.isEmpty() && isAtWork(reader);
        return rows.stream().map(row -> shown(reader, atWork, row)).toList();
    }

    private boolean isAtWork(Reader reader) {
        return reader.staff() && !tasks.inbox(reader.actor(), reader.number()).isEmpty();
    }

    static boolean mayAttach(Reader reader) {
        return reader.file().endedAt().isEmpty() && (reader.staff() || reader.isApplicant());
    }

    private Document shown(Reader reader, boolean atWork, DocumentRow row) {
        if (row.withdrawn()) {
            return row.shown(State.WITHDRAWN, "", "");
        }
        boolean ours =
                reader.staff() && row.organisation().equals(reader.actor().organisation());
        boolean handedIn = row.by().equals(reader.file().applicant());
        if (!reader.isApplicant() && !(handedIn ? atWork : ours)) {
            return row.shown(State.HIDDEN, "", "");
        }
        return folders.open(place(reader.number(), row.id()), row.sealed())
                .map(plain -> row.shown(
                        State.SHOWN,
                        new String(plain, SALT, plain.length - SALT, StandardCharsets.UTF_8),
                        HexFormat.of().formatHex(plain, 0, SALT)))
                .orElseGet(() -> row.shown(State.ERASED, "", ""));
    }

    /** The act's own record comes last: whoever finds it knows that all parts are kept. */
    String attach(Actor actor, String number, String name, byte[] content) {
        UUID act = Folders.actId();
        String id = RecordId.text(act);
        CaseFile file = folders.transactions()
                .run(connection -> withRoom(connection, folders.reader(connection, actor, number)));
        Type type = admission.typeOf(content);
        boolean scanned = admission.scan(number, content);
        JointKey key = folders.keyOfAll(file);
        String address = key.address(number, content);
        contents.keep(actor, number, address, key, content);

        byte[] salt = JointKey.random(SALT);
        byte[] text = FileTypes.name(name, type).getBytes(StandardCharsets.UTF_8);
        byte[] label =
                ByteBuffer.allocate(SALT + text.length).put(salt).put(text).array();
        DocumentRow row = new DocumentRow(
                id,
                address,
                type,
                content.length,
                key.seal(place(number, id), label),
                JointKey.commitment(salt, content),
                scanned,
                actor.personId(),
                actor.organisation(),
                folders.clock().instant(),
                false);
        folders.act(actor, act, connection -> {
            withRoom(connection, folders.alone(connection, actor, number));
            refuseTwice(connection, number, row);
            row.insert(connection, number);
            tell(connection, file, "attached", row);
        });
        return id;
    }

    private CaseFile withRoom(Connection connection, Reader reader) {
        if (!mayAttach(reader.requireOpen())) {
            throw new NotPermitted("paper.staff-only", Map.of());
        }
        int most = admission.rules().perCase();
        if (DocumentRow.of(connection, reader.number()).size() >= most) {
            throw new NotPermitted("paper.too-many", Map.of("most", most));
        }
        return reader.file();
    }

    private static void refuseTwice(Connection connection, String number, DocumentRow row) {
        if (DocumentRow.of(connection, number).stream()
                .filter(other -> !other.withdrawn() && other.by().equals(row.by()))
                .anyMatch(other -> other.address().equals(row.address()))) {
            throw new AlreadyDone("paper.attached-already", Map.of());
        }
    }

    Content content(Actor actor, String number, String id) {
        record Found(String address, Document document) {}
        Found found = folders.transactions().run(connection -> {
            Reader reader = folders.reader(connection, actor, number);
            DocumentRow row = DocumentRow.of(connection, number, id);
            return new Found(row.address(), shown(reader, isAtWork(reader), row));
        });
        Document document = found.document();
        byte[] bytes = Optional.of(found.address())
                .filter(address -> document.state() == State.SHOWN)
                .flatMap(address -> contents.read(number, address))
                .orElseThrow(() -> new NotPermitted("paper.not-shown", Map.of()));
        if (!JointKey.commitment(HexFormat.of().parseHex(document.salt()), bytes)
                .equals(document.commitment())) {
            throw new EngineException.Failed("the document " + id + " is not what its record commits to", null);
        }
        return new Content(document.name(), document.type(), bytes);
    }

    void withdraw(Actor actor, String number, String id) {
        folders.act(actor, Folders.actId(), connection -> {
            Reader reader = folders.alone(connection, actor, number).requireOpen();
            DocumentRow row = DocumentRow.of(connection, number, id);
            if (!reader.is(row.by())) {
                throw new NotPermitted("paper.own-only", Map.of());
            }
            if (!row.withdrawn()) {
                row.withdraw(connection, number, folders.clock().instant());
                tell(connection, reader.file(), "attachment-withdrawn", row);
            }
        });
    }

    private static void tell(Connection connection, CaseFile file, String type, DocumentRow row) {
        CaseTransitions transitions = new CaseTransitions(connection, file.rootId());
        transitions.add(transitions.of(type).with("document", row.commitment()));
    }

    private static String place(String number, String id) {
        return "document " + number + " " + id;
    }
}
