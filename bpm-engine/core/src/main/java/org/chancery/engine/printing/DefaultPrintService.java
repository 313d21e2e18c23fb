package org.chancery.engine.printing;

import java.sql.Connection;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.api.printing.DocumentContent;
import org.chancery.engine.api.printing.PrintService;
import org.chancery.engine.fonts.FontIncidentStore;
import org.chancery.engine.fonts.FontIncidentStore.Incident;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.MemberScope;
import org.chancery.ledger.Sha256;
import org.chancery.printing.FontSet;
import org.chancery.printing.PageTemplate;

/** Implements {@link PrintService} in one shard. */
final class DefaultPrintService implements PrintService {

    /** The key of files that are about nobody. */
    private static final String NO_SUBJECT = "issued-files";

    private static final String CONTENT = "content";
    private static final int MAX_CLOSED_PER_RECORD = 20;
    /** Fonts change only with a restart, so a later scan finds only erasures, and what other leaders have left. */
    private static final Duration SCAN_INTERVAL = Duration.ofMinutes(10);

    private final ModuleContext context;
    private volatile long nextScan = System.nanoTime();

    DefaultPrintService(ModuleContext context) {
        this.context = context;
    }

    @Override
    public List<Letter> listLetters(Actor actor, String caseNumber) {
        return findReader(actor, caseNumber).map(LetterReader::list).orElse(List.of());
    }

    @Override
    public DocumentContent readLetter(Actor actor, String caseNumber, int number) {
        return findReader(actor, caseNumber)
                .flatMap(reader -> reader.read(number))
                .orElseThrow(() -> new EngineException.NotFound("document", ""));
    }

    private Optional<LetterReader> findReader(Actor actor, String caseNumber) {
        return context.transactions()
                .run(connection -> EngineTransaction.of(connection).cases().findSummary(caseNumber))
                .filter(file -> !file.isExOfficio() && file.applicant().equals(actor.personId()))
                .map(file -> new LetterReader(context, actor, file));
    }

    @Override
    public Optional<String> findTemplate(String definitionId, String type) {
        return context.models().findFile(definitionId, type + PageTemplate.SUFFIX);
    }

    @Override
    public Optional<byte[]> findFile(String caseNumber, String name) {
        List<String> records = context.transactions()
                .run(connection -> Jdbc.strings(
                        connection,
                        "select RECORD_ from CH_ISSUED_FILE where CASE_ = ? and NAME_ = ?" + andOwnFile(),
                        caseNumber,
                        name));
        return records.stream()
                .flatMap(record -> decrypt(record, encryptionContext(caseNumber, name)).stream())
                .findFirst();
    }

    /** Nobody can validate what another organisation has rendered. */
    private String andOwnFile() {
        MemberScope scope = context.ledger().memberScope();
        return scope.isShared() ? " and " + scope.ownNodeCondition("NODE_") : "";
    }

    private Optional<byte[]> decrypt(String record, String associatedData) {
        long leaf = context.ledger()
                .find(RecordId.parse(record))
                .orElseThrow(() -> new EngineException.NotCurrent(null))
                .index();
        byte[] encrypted = Base64.getDecoder()
                .decode(context.parse(context.ledger().leaf(leaf))
                        .withheld()
                        .apply(0)
                        .path(CONTENT)
                        .asString(""));
        Optional<byte[]> content = JointSubjectKey.decrypt(context.keys(), associatedData, encrypted);
        if (content.isEmpty()
                && JointSubjectKey.readSubjects(encrypted).stream().noneMatch(context.keys()::isErased)) {
            throw new EngineException.NotCurrent(null); // a key is only unavailable, so no second file may be made
        }
        return content;
    }

    @Override
    public void storeFile(Actor downloader, String caseNumber, IssuedFile file, Set<String> subjects, byte[] content) {
        if (content.length > MAX_FILE_BYTES) {
            throw new EngineException.NotPermitted("print.TOO_LARGE", Map.of());
        }
        byte[] encrypted = new JointSubjectKey(new CaseKeyProvider(context.keys())
                        .getOrCreate(subjects.isEmpty() ? Set.of(NO_SUBJECT) : subjects))
                .encrypt(encryptionContext(caseNumber, file.name()), content);
        UUID record = CommandIdContext.nextOrRandom();
        recordAsEngine(record, connection -> {
            EngineTransaction.of(connection).increment("#issued-files"); // waits for a simultaneous download
            if (findFile(caseNumber, file.name()).isPresent()) {
                return;
            }
            Jdbc.update(
                    connection,
                    "insert into CH_ISSUED_FILE (HASH_, CASE_, NAME_, DEPARTMENT_, ISSUED_ON_, CHECK_PATH_, RECORD_)"
                            + " values (?, ?, ?, ?, ?, ?, ?)",
                    Sha256.hex(content),
                    caseNumber,
                    file.name(),
                    file.department(),
                    file.issuedOn().toEpochDay(),
                    file.checkPath(),
                    RecordId.format(record));
            MemberScope scope = context.ledger().memberScope();
            if (scope.isShared()) {
                Jdbc.update(
                        connection,
                        "update CH_ISSUED_FILE set NODE_ = ? where HASH_ = ?",
                        scope.node(),
                        Sha256.hex(content));
            }
            CaseEventRecorder.annotate(
                    connection,
                    new BusinessTransition("content-kept", context.clock().instant())
                            .withPrivateValue(CONTENT, Base64.getEncoder().encodeToString(encrypted)));
        });
    }

    /** The record has no actor, because who downloads what is nobody's business. */
    private void recordAsEngine(UUID record, Consumer<Connection> change) {
        CommandIdContext.runWith(
                record,
                () -> ActorContext.runAsEngine(() -> context.transactions().runWithRetry(connection -> {
                    change.accept(connection);
                    return record;
                })));
    }

    private static String encryptionContext(String caseNumber, String name) {
        return "file " + caseNumber + " " + name;
    }

    @Override
    public Optional<IssuedFile> findFileByHash(String sha256) {
        return context.transactions()
                .run(connection -> Jdbc.first(
                        connection,
                        "select * from CH_ISSUED_FILE where HASH_ = ?" + andOwnFile(),
                        row -> new IssuedFile(
                                row.getString("NAME_"),
                                row.getString("DEPARTMENT_"),
                                LocalDate.ofEpochDay(row.getLong("ISSUED_ON_")),
                                row.getString("CHECK_PATH_")),
                        sha256));
    }

    @Override
    public String findMissingCharacters(String text) {
        return FontSet.describe(new FontSet(context.config().documents().fonts()).findMissing(text));
    }

    @Override
    public void reportWaiting(Actor downloader, String caseNumber, String name, Set<String> subjects, String text) {
        recordAsEngine(CommandIdContext.nextOrRandom(), connection -> {
            if (incidents(connection).open(caseNumber, name, text, subjects)) {
                CaseEventRecorder.annotate(
                        connection,
                        new BusinessTransition(
                                "document-delayed", context.clock().instant()));
            }
        });
    }

    @Override
    public Set<String> findWaiting(String caseNumber) {
        return context.transactions().run(connection -> incidents(connection).findNames(caseNumber));
    }

    @Override
    public List<FontIncident> listIncidents(Actor actor) {
        Map<String, FontIncident> byCharacters = new LinkedHashMap<>();
        for (Incident one :
                context.transactions().run(connection -> incidents(connection).findPage(0))) {
            String missing = findMissingCharacters(one.characters());
            byCharacters.merge(
                    missing,
                    new FontIncident(missing, 1, one.at()),
                    (first, next) -> new FontIncident(missing, first.documents() + 1, first.since()));
        }
        byCharacters.remove(""); // about to be closed
        return List.copyOf(byCharacters.values());
    }

    /** Closes some of the incidents whose characters this node can print, or that an erasure has emptied. */
    void closeIncidents() {
        if (System.nanoTime() - nextScan < 0) {
            return;
        }
        context.transactions().run(connection -> {
            List<Incident> solved = Stream.iterate(0, page -> page + 1)
                    .map(incidents(connection)::findPage)
                    .takeWhile(page -> !page.isEmpty())
                    .flatMap(List::stream)
                    .filter(incident -> OwnedRows.ownsCase(connection, incident.caseNumber()))
                    .filter(one -> findMissingCharacters(one.characters()).isEmpty())
                    .limit(MAX_CLOSED_PER_RECORD)
                    .toList();
            solved.forEach(incidents(connection)::close);
            if (solved.isEmpty()) {
                nextScan = System.nanoTime() + SCAN_INTERVAL.toNanos();
            } else {
                CaseEventRecorder.annotate(
                        connection,
                        new BusinessTransition(
                                        "documents-ready", context.clock().instant())
                                .with("count", solved.size()));
            }
            return solved;
        });
    }

    private FontIncidentStore incidents(Connection connection) {
        return new FontIncidentStore(connection, context.keys(), context.config());
    }
}
