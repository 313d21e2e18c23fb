package org.chancery.engine.papers;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTransitions;

/**
 * Stores the documents of cases. The applicant may open all of them. Staff may open their own organisation's documents,
 * and the applicant's if the {@link Inspection} allows it. Other viewers may open none.
 */
record Documents(Folders folders, Inspection inspection, Contents contents, Admission admission, Room room) {

    private static final int SALT = 16;

    List<Document> of(Connection connection, Reader reader, Parties parties) {
        List<DocumentRow> rows = DocumentRow.of(connection, reader.number());
        boolean inspects = !rows.isEmpty() && inspection.isOpenTo(reader);
        return rows.stream().map(row -> shown(reader, inspects, parties, row)).toList();
    }

    static boolean mayAttach(Reader reader) {
        return reader.file().endedAt().isEmpty() && (reader.staff() || reader.isApplicant());
    }

    private Document shown(Reader reader, boolean inspects, Parties parties, DocumentRow row) {
        if (row.withdrawn()) {
            return row.notShown(State.WITHDRAWN);
        }
        if (!reader.isApplicant() && !(row.isHandedIn(reader.file()) ? inspects : row.isOfOffice(reader))) {
            return row.notShown(State.HIDDEN);
        }
        return folders.open(place(reader.number(), row.id()), row.sealed())
                .map(plain -> row.shown(
                        new String(plain, SALT, plain.length - SALT, StandardCharsets.UTF_8),
                        HexFormat.of().formatHex(plain, 0, SALT),
                        parties.of(row.sealed())))
                .orElseGet(() -> row.notShown(folders.whyClosed(row.sealed())));
    }

    String attach(Actor actor, String number, String name, byte[] content, Set<String> about) {
        return room.inTurn(actor.personId(), () -> keep(actor, number, name, content, about));
    }

    /** Writes the command's own record last, so its presence proves that all parts are stored. */
    private String keep(Actor actor, String number, String name, byte[] content, Set<String> about) {
        UUID act = Folders.actId();
        String id = RecordId.text(act);
        Set<String> persons = folders.transactions().run(connection -> {
            Reader author = withRoom(connection, folders.reader(connection, actor, number), content.length);
            return folders.parties(connection, author).ofDocument(about, name);
        });
        Type type = admission.typeOf(content);
        boolean scanned = admission.scan(number, content);
        JointKey key = folders.requireKeyOf(persons);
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
            Reader author = withRoom(connection, folders.alone(connection, actor, number), content.length);
            refuseTwice(connection, number, row);
            row.insert(connection, number);
            tell(connection, author.file(), "attached", row);
        });
        return id;
    }

    private Reader withRoom(Connection connection, Reader reader, int size) {
        if (!mayAttach(reader.requireOpen())) {
            throw new NotPermitted("paper.staff-only", Map.of());
        }
        room.require(connection, reader, size);
        return reader;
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
            Parties parties = folders.parties(connection, reader);
            return new Found(row.address(), shown(reader, inspection.isOpenTo(reader), parties, row));
        });
        Document document = found.document();
        byte[] bytes = Optional.of(found.address())
                .filter(address -> document.state() == State.SHOWN)
                .flatMap(address -> contents.read(number, address))
                .orElseThrow(() -> new NotPermitted("paper.not-shown", Map.of()));
        if (!JointKey.commitment(HexFormat.of().parseHex(document.salt()), bytes)
                .equals(document.commitment())) {
            throw new EngineException.Failed("the document " + id + " does not match the commitment in its record", null);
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
