package org.chancery.engine.cases;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.Connection;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.engine.account.AssurancePolicy;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.authorization.CaseAccessPolicy;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.persistence.CaseLeafRepository;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.engine.task.PartyTaskListener;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.TaskService;
import org.operaton.bpm.engine.task.Task;

/**
 * Implements the party service. An invitation is an HMAC under the party's subject key, so it is in no table and no
 * record.
 *
 * @param decryptor decrypts a leaf's private part
 */
public record DefaultPartyService(
        TransactionRunner transactions,
        CaseAccessPolicy rights,
        AssurancePolicy assurance,
        DeploymentResourceCache files,
        TaskService tasks,
        SubjectKeyStore keys,
        Ledger ledger,
        Function<Leaf, Optional<PrivatePart>> decryptor)
        implements PartyService {

    /** Bounds the records that an applicant can add to a case, for each party. */
    private static final int MAX_REPLACEMENTS = 20;

    /** The characters of an invitation that every member of a shared ledger can compute. */
    private static final int SHARED_LENGTH = 21;

    @Override
    public List<Party> list(Actor actor, String caseNumber) {
        return transactions.run(connection -> {
            CaseEntity file = requireVisible(connection, actor, caseNumber);
            Map<String, String> joined = new PartyRepository(connection).findJoined(caseNumber);
            Set<String> unbound = findUnbound(connection, file);
            Set<String> names = new TreeSet<>(findNeeded(file));
            names.addAll(joined.keySet());
            return names.stream()
                    .map(name -> {
                        boolean invitable =
                                unbound.contains(name) && actor.personId().equals(file.applicant());
                        return new Party(
                                name,
                                Optional.ofNullable(joined.get(name)),
                                CaseSubjectIds.of(file).forSubject(name),
                                invitable,
                                invitable ? invitation(connection, file, name) : Optional.empty());
                    })
                    .toList();
        });
    }

    @Override
    public void replaceInvitation(Actor actor, String caseNumber, String party) {
        CaseEntity known = transactions.run(connection -> requireInvitable(connection, actor, caseNumber, party));
        // A party that a migration has added has no key yet.
        new CaseKeyProvider(keys).getOrCreate(List.of(CaseSubjectIds.of(known).forSubject(party)));
        transactions.executeWithRetry(actor, connection -> {
            new CaseRepository(connection).lock(caseNumber);
            CaseEntity file = requireInvitable(connection, actor, caseNumber, party);
            PartyRepository parties = new PartyRepository(connection);
            long replacements = parties.countReplacements(caseNumber, party);
            if (replacements >= MAX_REPLACEMENTS) {
                throw new NotPermitted("party.too-many-invitations", Map.of("most", MAX_REPLACEMENTS));
            }
            parties.put(caseNumber, party, replacements + 1, null);
            CaseEventRecorder events = new CaseEventRecorder(connection, file.rootId());
            events.add(events.newTransition("invitation-replaced").with("party", party));
        });
    }

    @Override
    public Invitation preview(Actor actor, String caseNumber, String invitation) {
        return transactions.run(connection -> requireAcceptable(connection, actor, caseNumber, invitation));
    }

    @Override
    public void join(Actor actor, String caseNumber, String invitation) {
        preview(actor, caseNumber, invitation); // so that nobody without an invitation can lock a case
        transactions.executeWithRetry(actor, connection -> {
            CaseRepository cases = new CaseRepository(connection);
            cases.lock(caseNumber);
            String party =
                    requireAcceptable(connection, actor, caseNumber, invitation).party();
            CaseEntity file = cases.findByNumber(caseNumber).orElseThrow();
            PartyRepository parties = new PartyRepository(connection);
            parties.put(caseNumber, party, parties.countReplacements(caseNumber, party), actor.personId());
            CaseEventRecorder events = new CaseEventRecorder(connection, file.rootId());
            events.add(events.newTransition("party-joined")
                    .with("party", party)
                    .withPerson("subject", CaseSubjectIds.of(file).forSubject(party)));
            tasks.createTaskQuery()
                    .processInstanceBusinessKey(caseNumber)
                    .list()
                    .forEach(task -> PartyTaskListener.assign(task.getId(), party));
            CaseExtension.installed().forEach(module -> module.onCaseChanged(caseNumber, EngineTransaction::now));
        });
    }

    private Invitation requireAcceptable(Connection connection, Actor actor, String caseNumber, String given) {
        Supplier<NotPermitted> invalid = () -> new NotPermitted("party.invalid-invitation", Map.of());
        CaseEntity file =
                new CaseRepository(connection).findByNumber(caseNumber).orElseThrow(invalid);
        if (new PartyRepository(connection).findParticipants(file).contains(actor.personId())) {
            throw new NotPermitted("party.already-in-case", Map.of());
        }
        String party = findUnbound(connection, file).stream()
                .filter(name -> invitation(connection, file, name)
                        .filter(valid -> matches(valid, given, actor))
                        .isPresent())
                .findFirst()
                .orElseThrow(invalid);
        new CaseKeyProvider(keys).requireNotErased(actor.personId());
        if (hasWorkedOn(connection, file, actor.personId())) {
            throw new NotPermitted("party.worked-on-case", Map.of());
        }
        assurance.requireIdentity(files.process(file.definitionId()).assurance(), actor, List.of(), Map.of());
        return new Invitation(
                party,
                file.definitionId(),
                file.title(),
                assurance.findProfile(file.applicant()).names(),
                findDetails(file, party));
    }

    /** Returns the read-only texts of the task that invites the party, except personal ones. */
    private List<Detail> findDetails(CaseEntity file, String party) {
        ProcessMetadata process = files.process(file.definitionId());
        return findOpenInvitingTasks(file).stream()
                .filter(task -> party.equals(process.taskParties().get(task.getTaskDefinitionKey())))
                .limit(1)
                .flatMap(task -> Stream.ofNullable(process.taskForms().get(task.getTaskDefinitionKey()))
                        .flatMap(form -> files.form(file.definitionId(), form).fields().stream())
                        .filter(field -> field.readOnly() && !field.personal() && field.kind() == FormField.Kind.TEXT)
                        .filter(field -> !process.internalFacts().contains(field.key()))
                        .flatMap(field -> tasks.getVariable(task.getId(), field.key()) instanceof String value
                                ? Stream.of(new Detail(field.key(), field.label(), value))
                                : Stream.<Detail>empty()))
                .toList();
    }

    /** Returns the model's parties, except those that are invited at a task that is not open. */
    private Set<String> findNeeded(CaseEntity file) {
        ProcessMetadata process = files.process(file.definitionId());
        Set<String> names = new HashSet<>(process.taskParties().values());
        process.invitingTasks().forEach(id -> names.remove(process.taskParties().get(id)));
        findOpenInvitingTasks(file)
                .forEach(task -> names.add(process.taskParties().get(task.getTaskDefinitionKey())));
        return names;
    }

    private List<Task> findOpenInvitingTasks(CaseEntity file) {
        Set<String> ids = files.process(file.definitionId()).invitingTasks();
        return ids.isEmpty()
                ? List.of()
                : tasks.createTaskQuery()
                        .processInstanceId(file.rootId())
                        .taskDefinitionKeyIn(ids.toArray(String[]::new))
                        .list();
    }

    /** Any record counts, not only a completed task: also a claim, a document, a paused clock or a repair. */
    private boolean hasWorkedOn(Connection connection, CaseEntity file, String personId) {
        return tasks.createTaskQuery()
                                .processInstanceBusinessKey(file.number())
                                .taskAssignee(personId)
                                .count()
                        > 0
                || new CaseLeafRepository(connection)
                        .findByCase(file.number()).stream()
                                .flatMap(
                                        leaf -> decryptor.apply(ledger.leaf(leaf)).flatMap(PrivatePart::actor).stream())
                                .anyMatch(personId::equals);
    }

    /** Returns the parties that someone can still join as. */
    private Set<String> findUnbound(Connection connection, CaseEntity file) {
        Set<String> names = findNeeded(file);
        names.removeAll(
                new PartyRepository(connection).findJoined(file.number()).keySet());
        return file.endedAt().isPresent() ? Set.of() : names;
    }

    private Optional<String> invitation(Connection connection, CaseEntity file, String party) {
        String message = "invitation\0" + new PartyRepository(connection).countReplacements(file.number(), party);
        return keys.find(CaseSubjectIds.of(file).forSubject(party))
                .map(key -> hmac(key, message))
                .map(code -> ledger.memberSecret()
                        .map(own -> code.substring(0, SHARED_LENGTH)
                                + hmac(own, code).substring(SHARED_LENGTH))
                        .orElse(code));
    }

    private static String hmac(byte[] key, String message) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Sha256.hmac(key, message));
    }

    /** Another organisation's user has a code whose end only their node can check, which it does before it signs. */
    private boolean matches(String valid, String given, Actor actor) {
        int length = ledger.memberScope().ownsDepartment(actor.organisation()) ? valid.length() : SHARED_LENGTH;
        return given.length() == valid.length()
                && MessageDigest.isEqual(
                        valid.substring(0, length).getBytes(StandardCharsets.UTF_8),
                        given.substring(0, length).getBytes(StandardCharsets.UTF_8));
    }

    private CaseEntity requireInvitable(Connection connection, Actor actor, String caseNumber, String party) {
        CaseEntity file = requireVisible(connection, actor, caseNumber);
        if (!actor.personId().equals(file.applicant())
                || !findUnbound(connection, file).contains(party)) {
            throw new NotPermitted("party.not-invitable", Map.of());
        }
        return file;
    }

    private CaseEntity requireVisible(Connection connection, Actor actor, String caseNumber) {
        CaseRepository cases = new CaseRepository(connection);
        return cases.findByNumber(caseNumber)
                .filter(file -> rights.baseVisibility(actor, file, cases).isPresent())
                .orElseThrow(() -> new NotFound("case", caseNumber));
    }
}
