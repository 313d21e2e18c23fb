package org.chancery.engine.documents;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.document.DocumentService.Content;
import org.chancery.engine.api.document.DocumentService.Document;
import org.chancery.engine.api.document.DocumentService.State;
import org.chancery.engine.api.document.DocumentService.Type;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.gate.ActiveSchemaVersion;
import org.chancery.engine.persistence.AppealRepository;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.TaskRequestRepository;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.disclosure.DataRequest.Channel;
import org.chancery.engine.spi.disclosure.DisclosureGate;
import org.chancery.engine.spi.privacy.JointSubjectKey;

/**
 * Stores the documents of cases. The applicant may open all but those of parties and internal ones, and a party only their own. Staff may
 * open their own organisation's documents, and the applicant's and parties' if the {@link DocumentAccessPolicy} allows it.
 * The reviewer of an appeal may open what the applicant may. Other viewers may open none.
 */
record CaseDocumentStore(
        DocumentContext context,
        DocumentAccessPolicy accessPolicy,
        DocumentChecklistReader checklist,
        DocumentContentStore contents,
        UploadValidator validator,
        UploadQuotaChecker quota) {

    static final int SALT_BYTES = 16;

    private static final Duration COUNTER_UPLOAD_PERIOD = Duration.ofMinutes(15);

    List<Document> list(
            Connection connection, CaseViewer viewer, DataSubjectResolver parties, DisclosureGate.Session session) {
        List<DocumentRow> rows = DocumentRow.findByCase(connection, viewer.caseNumber());
        Predicate<DocumentRow> canInspect = rows.isEmpty() ? row -> false : accessPolicy.allowed(connection, viewer);
        return rows.stream()
                .map(row -> filter(
                        toDocument(viewer, canInspect.test(row), parties, row), viewer, row, session, Channel.CASE))
                .map(document -> document.withAuthor(viewer.identify(document.by())))
                .toList();
    }

    /** A list discloses only the name, as the field {@code #documentName}. The content is the field {@code #document}. */
    private static Document filter(
            Document document, CaseViewer viewer, DocumentRow row, DisclosureGate.Session session, Channel channel) {
        if (document.state() != State.SHOWN || viewer.is(row.by())) {
            return document;
        }
        boolean content = channel == Channel.DOCUMENT;
        DataRequest request = DataRequest.ofCase(
                DataRequest.Reader.of(viewer.actor()),
                channel,
                viewer.file(),
                Map.of(content ? "#document" : "#documentName", JointSubjectKey.readSubjects(row.encryptedLabel())));
        return session.request(request.withItem(content ? row.id() : "")).isEmpty()
                ? document
                : row.toRedactedDocument(State.HIDDEN);
    }

    static boolean canAttach(CaseViewer viewer) {
        return viewer.file().endedAt().isEmpty()
                && (viewer.staff() || viewer.isParticipant(viewer.actor().personId()));
    }

    private Document toDocument(CaseViewer viewer, boolean canInspect, DataSubjectResolver parties, DocumentRow row) {
        if (row.withdrawn()) {
            return row.toRedactedDocument(State.WITHDRAWN);
        }
        boolean visible = viewer.isParticipant(row.by())
                ? viewer.is(row.by())
                        || canInspect
                        || viewer.reviewer() && row.by().equals(viewer.file().applicant())
                : (viewer.isApplicant() || viewer.reviewer()) && canInspect || row.isFromOrganisationOf(viewer);
        if (!visible) {
            return row.toRedactedDocument(State.HIDDEN);
        }
        return context.decrypt(encryptionContext(viewer.caseNumber(), row.id()), row.encryptedLabel())
                .map(plain -> row.toDocument(
                        new String(plain, SALT_BYTES, plain.length - SALT_BYTES, StandardCharsets.UTF_8),
                        HexFormat.of().formatHex(plain, 0, SALT_BYTES),
                        parties.partiesOf(row.encryptedLabel())))
                .orElseGet(() -> row.toRedactedDocument(context.unreadableState(row.encryptedLabel())));
    }

    String attach(Actor actor, String number, String field, String name, byte[] content, Set<String> about) {
        Actor owner = context.transactions().run(connection -> ownerOfUpload(connection, actor, number));
        return quota.runSerially(owner.personId(), () -> store(actor, owner, number, field, name, content, about));
    }

    /** See {@link DefaultDocumentService#copyApplicantDocuments}. */
    void copyApplicantDocuments(String from, String to, DisclosureGate gate) {
        CaseEntity source = context.transactions()
                .run(connection -> new CaseRepository(connection).findByNumber(from))
                .orElseThrow();
        Actor owner = new Actor(source.applicant(), source.org(), Set.of(Actor.Role.APPLICANT), Set.of());
        Actor office = new Actor(Actor.NO_APPLICANT, "", Set.of(), Set.of());
        List<DocumentRow> rows = context.transactions().run(connection -> {
            context.requireViewer(connection, owner, from); // it may be archived
            return DocumentRow.findByCase(connection, from);
        });
        for (DocumentRow row : rows) {
            if (row.by().equals(owner.personId()) && !row.withdrawn()) {
                try {
                    Content content = gate.disclose(session -> content(owner, from, row.id(), session));
                    quota.runSerially(
                            owner.personId(),
                            () -> store(office, owner, to, row.field(), content.name(), content.bytes(), Set.of()));
                } catch (AlreadyDone | NotPermitted | EngineException.NotFound | EngineException.InvalidInput skipped) {
                    // It is there already or was erased, or the case does not accept it. Staff can ask for it.
                }
            }
        }
    }

    /** What a counter clerk adds right after applying belongs to the applicant. The record still names the clerk. */
    private Actor ownerOfUpload(Connection connection, Actor actor, String number) {
        CaseRepository cases = new CaseRepository(connection);
        return cases.findFiler(number)
                .filter(filer -> filer.equals(actor.personId()) && actor.worksAtCounter())
                .filter(clerk ->
                        new AppealRepository(connection).findByNewCase(number).isEmpty())
                .flatMap(clerk -> cases.findByNumber(number))
                .filter(file -> file.startedAt()
                        .plus(COUNTER_UPLOAD_PERIOD)
                        .isAfter(context.clock().instant()))
                .map(file -> new Actor(file.applicant(), file.org(), Set.of(Actor.Role.APPLICANT), Set.of()))
                .orElse(actor);
    }

    /** Writes the command's own record last, so its presence proves that all parts are stored. */
    private String store(
            Actor actor, Actor owner, String number, String field, String name, byte[] content, Set<String> about) {
        UUID commandId = CommandIdContext.nextOrRandom();
        String id = RecordId.format(commandId);
        record Target(Set<String> persons, boolean isRequested, boolean isUpgraded) {}
        Target target = context.transactions().run(connection -> {
            CaseViewer author =
                    requireCanAttach(connection, context.requireViewer(connection, owner, number), content.length);
            return new Target(
                    context.parties(connection, author).subjectsForDocument(about, name),
                    checklist.accepts(connection, author, field) || isAskedBy(connection, author, field),
                    ActiveSchemaVersion.of(connection, SchemaModules.CORE) > SchemaVersions.FIRST);
        });
        // Only a name makes a file plain text, and nodes of release 1.0.0 do not know that type.
        Type type = validator.requireAllowedType(target.isUpgraded() ? name : "", content);
        boolean scanned = validator.scan(number, content);
        JointSubjectKey key = context.requireJointKey(target.persons());
        String address = key.contentAddress(number, content);
        contents.store(actor, owner, number, address, key, content);

        byte[] salt = AesGcm.randomBytes(SALT_BYTES);
        byte[] text = UploadTypeDetector.sanitizeName(name, type).getBytes(StandardCharsets.UTF_8);
        byte[] label = ByteBuffer.allocate(SALT_BYTES + text.length)
                .put(salt)
                .put(text)
                .array();
        DocumentRow row = new DocumentRow(
                id,
                address,
                type,
                content.length,
                key.encrypt(encryptionContext(number, id), label),
                JointSubjectKey.commitment(salt, content),
                scanned,
                owner.personId(),
                owner.organisation(),
                context.clock().instant(),
                false,
                target.isRequested() ? field : "");
        context.runAs(actor, commandId, connection -> {
            CaseViewer author =
                    requireCanAttach(connection, context.lockCase(connection, owner, number), content.length);
            rejectDuplicate(connection, number, row);
            row.insert(connection, number);
            recordTransition(connection, author.file(), "attached", row);
        });
        return id;
    }

    private boolean isAskedBy(Connection connection, CaseViewer author, String requestId) {
        return author.isApplicant()
                && new TaskRequestRepository(connection)
                        .findOfOpenTasks(author.caseNumber()).stream()
                                .anyMatch(request -> request.id().equals(requestId)
                                        && request.awaitsApplicant(
                                                context.clock().instant()));
    }

    private CaseViewer requireCanAttach(Connection connection, CaseViewer viewer, int size) {
        if (!canAttach(viewer.requireOpen())) {
            throw new NotPermitted("document.staff-only", Map.of());
        }
        quota.check(connection, viewer, size);
        return viewer;
    }

    /** One file may serve several items of the checklist. */
    private static void rejectDuplicate(Connection connection, String number, DocumentRow row) {
        if (DocumentRow.findByCase(connection, number).stream()
                .filter(other -> !other.withdrawn() && other.by().equals(row.by()))
                .filter(other -> row.field().isEmpty() || other.field().equals(row.field()))
                .anyMatch(other -> other.address().equals(row.address()))) {
            throw new AlreadyDone("document.attached-already", Map.of());
        }
    }

    Content content(Actor actor, String number, String id, DisclosureGate.Session session) {
        record Found(String address, Document document) {}
        Found found = context.transactions().run(connection -> {
            CaseViewer viewer = context.requireViewer(connection, actor, number);
            DocumentRow row = DocumentRow.require(connection, number, id);
            DataSubjectResolver parties = context.parties(connection, viewer);
            return new Found(
                    row.address(),
                    filter(
                            toDocument(
                                    viewer,
                                    accessPolicy.allowed(connection, viewer).test(row),
                                    parties,
                                    row),
                            viewer,
                            row,
                            session,
                            Channel.DOCUMENT));
        });
        Document document = found.document();
        byte[] bytes = Optional.of(found.address())
                .filter(address -> document.state() == State.SHOWN)
                .flatMap(address -> contents.read(number, address))
                .orElseThrow(() -> new NotPermitted("document.not-shown", Map.of()));
        verify(id, document.commitment(), HexFormat.of().parseHex(document.salt()), bytes);
        return new Content(document.name(), document.type(), bytes);
    }

    static void verify(String id, String commitment, byte[] salt, byte[] content) {
        if (!JointSubjectKey.commitment(salt, content).equals(commitment)) {
            throw new EngineException.Failed(
                    "the document " + id + " does not match the commitment in its record", null);
        }
    }

    void withdraw(Actor actor, String number, String id) {
        context.runAs(actor, CommandIdContext.nextOrRandom(), connection -> {
            CaseViewer viewer = context.lockCase(connection, actor, number).requireOpen();
            DocumentRow row = DocumentRow.require(connection, number, id);
            if (!viewer.is(row.by())) {
                throw new NotPermitted("document.author-only", Map.of());
            }
            if (accessPolicy.isReviewed(connection, viewer.file(), row)) {
                throw new NotPermitted("document.under-review", Map.of());
            }
            if (!row.withdrawn()) {
                row.withdraw(connection, number, context.clock().instant());
                recordTransition(connection, viewer.file(), "attachment-withdrawn", row);
            }
        });
    }

    private static void recordTransition(Connection connection, CaseEntity file, String type, DocumentRow row) {
        CaseEventRecorder transitions = new CaseEventRecorder(connection, file.rootId());
        transitions.add(transitions.newTransition(type).with("document", row.commitment()));
    }

    static String encryptionContext(String number, String id) {
        return "document " + number + " " + id;
    }
}
