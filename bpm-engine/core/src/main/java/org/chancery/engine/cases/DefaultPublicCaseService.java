package org.chancery.engine.cases;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.Connection;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.transparency.PublicCaseService;
import org.chancery.engine.api.transparency.PublicCaseService.Field;
import org.chancery.engine.api.transparency.PublishedTotals;
import org.chancery.engine.api.value.TypedText;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.nextaction.NextActionReader;
import org.chancery.engine.persistence.CaseLeafRepository;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.engine.template.StartClockTask;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Sha256;

/** Reads guides from the deployed models, and tracking data and published totals from one shard. */
public final class DefaultPublicCaseService implements PublicCaseService {

    /** Crockford's base 32, which omits the letters that look like digits. Twelve of them have 60 bits. */
    private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    private static final int CODE_LENGTH = 12;

    private final TransactionRunner transactions;
    private final DeploymentResourceCache files;
    private final Ledger ledger;
    private final String shard;
    private final ZoneId zone;

    /** By case number. Deriving a code takes longer for an archived case, which would tell that it has ended. */
    private final OnceOnlyCache<String, Optional<String>> codes = new OnceOnlyCache<>();

    public DefaultPublicCaseService(
            TransactionRunner transactions, DeploymentResourceCache files, Ledger ledger, String shard, ZoneId zone) {
        this.transactions = transactions;
        this.files = files;
        this.ledger = ledger;
        this.shard = shard;
        this.zone = zone;
    }

    @Override
    public Guide guide(String definitionId) {
        ProcessMetadata process = files.process(definitionId);
        List<FormField> fields = process.startForm().stream()
                .flatMap(form -> files.form(definitionId, form).fields().stream())
                .toList();
        return new Guide(
                fields.stream()
                        .filter(field -> field.limits().required() && !field.readOnly() && !field.takesFiles())
                        .map(field -> new Field(field.key(), field.label()))
                        .toList(),
                fields.stream()
                        .filter(FormField::takesFiles)
                        .map(field -> new DeclaredDocument(new Field(field.key(), field.label()), need(field.limits())))
                        .toList(),
                process.taskGroups().values().stream()
                        .flatMap(groups -> groups.stream().sorted())
                        .filter(group -> !group.contains("{")) // an expression
                        .distinct()
                        .toList(),
                process.steps().values().stream()
                        .flatMap(step -> step.template().stream())
                        .flatMap(task ->
                                task instanceof StartClockTask start ? Stream.of(start.limits()) : Stream.empty())
                        .findFirst(),
                process.legalBasis());
    }

    private static Need need(FormField.Constraints limits) {
        if (limits.required()) {
            return limits.hiddenIf().isEmpty() ? Need.ALWAYS : Need.SOMETIMES;
        }
        return limits.requiredIf().isPresent() ? Need.SOMETIMES : Need.OPTIONAL;
    }

    @Override
    public Optional<String> findTrackingCode(Actor actor, String caseNumber) {
        return transactions.run(connection -> new CaseRepository(connection)
                .findByNumber(caseNumber)
                .filter(found -> found.applicant().equals(actor.personId())
                        || actor.worksAtCounter()
                                && new CaseRepository(connection)
                                        .findFiler(caseNumber)
                                        .equals(Optional.of(actor.personId())))
                .flatMap(found -> code(connection, found))
                .map(code -> code.replaceAll("(.{4})(?=.)", "$1-")));
    }

    private CaseEntity requireTracked(String caseNumber, String code) {
        byte[] given =
                TypedText.toCode(code).replace('O', '0').replaceAll("[IL]", "1").getBytes(StandardCharsets.UTF_8);
        return transactions
                .run(connection -> new CaseRepository(connection)
                        .findSummary(caseNumber)
                        .filter(candidate -> codes.get(candidate.number(), () -> code(connection, candidate))
                                .filter(right -> MessageDigest.isEqual(right.getBytes(StandardCharsets.UTF_8), given))
                                .isPresent()))
                .orElseThrow(() -> new EngineException.NotFound("case", caseNumber));
    }

    @Override
    public boolean waitsForApplicant(String caseNumber, String code) {
        CaseEntity found = requireTracked(caseNumber, code);
        return transactions.run(connection -> !new NextActionReader(connection, files)
                .find(found, found.applicant())
                .isEmpty());
    }

    @Override
    public CaseService.Summary track(String caseNumber, String code) {
        CaseEntity found = requireTracked(caseNumber, code);
        return new CaseService.Summary(
                found.number(),
                found.service(),
                "",
                found.status(),
                found.startedAt(),
                found.endedAt(),
                found.promisedAt(),
                found.statutoryAt());
    }

    /** Derives the code from the case's secret salt, so that nothing is stored and every node agrees. */
    private static Optional<String> code(Connection connection, CaseEntity found) {
        return new CaseLeafRepository(connection).salt(found.rootId()).map(salt -> {
            byte[] mac = Sha256.hmac(salt, "tracking\0" + found.number());
            StringBuilder code = new StringBuilder();
            for (int i = 0; i < CODE_LENGTH; i++) {
                code.append(ALPHABET.charAt(Math.floorMod(mac[i], ALPHABET.length())));
            }
            return code.toString();
        });
    }

    @Override
    public Map<String, PublishedTotals> publishedTotals(String eventType) {
        Map<String, PublishedTotals> totals = new TreeMap<>();
        transactions
                .run(connection -> new TotalsRepository(connection, eventType).findAll())
                .forEach((service, last) -> ledger.find(last.record())
                        .map(leaf -> new PublishedTotals.Part(
                                shard,
                                leaf.index(),
                                LocalDate.ofInstant(last.at(), zone),
                                last.counted().figures()))
                        .ifPresent(part -> totals.put(service, new PublishedTotals(List.of(part)))));
        return totals;
    }
}
