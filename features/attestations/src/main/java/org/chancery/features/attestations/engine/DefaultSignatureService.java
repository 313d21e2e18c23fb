package org.chancery.features.attestations.engine;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.features.attestations.SignatureService;
import org.chancery.features.attestations.engine.PreparedDocumentRepository.Document;
import org.chancery.features.attestations.engine.PreparedDocumentRepository.Signed;
import org.chancery.features.attestations.pki.PasskeySignature;
import org.chancery.features.attestations.pki.TimeStamp;
import org.chancery.ledger.Sha256;

/** Serves the prepared documents of one shard's cases. */
record DefaultSignatureService(AttestationContext context) implements SignatureService {

    /** A case as one user sees it, within one transaction. */
    private record View(
            PreparedDocumentRepository repository,
            CaseEntity caseEntity,
            Optional<String> party,
            List<Document> documents) {

        Document get(int number) {
            return documents.stream()
                    .filter(document -> document.number() == number)
                    .findFirst()
                    .orElseThrow(() -> new EngineException.NotFound("document", ""));
        }
    }

    private View view(Connection connection, Actor actor, String caseNumber) {
        context.module().cases().summary(actor, caseNumber);
        CaseEntity caseEntity = EngineTransaction.of(connection)
                .cases()
                .findByNumber(caseNumber)
                .orElseThrow();
        Optional<String> party = caseEntity.applicant().equals(actor.personId())
                ? Optional.of(APPLICANT)
                : EngineTransaction.of(connection).parties().findName(caseNumber, actor.personId());
        PreparedDocumentRepository repository =
                new PreparedDocumentRepository(connection, context.module().keys(), caseNumber);
        return new View(
                repository,
                caseEntity,
                party,
                repository.findAll().stream()
                        .filter(document -> party.filter(document.details().signers()::contains)
                                        .isPresent()
                                || document.details().readers().contains(party.orElse(actor.organisation())))
                        .toList());
    }

    @Override
    public List<Summary> list(Actor actor, String caseNumber) {
        return context.run(connection -> {
            View view = view(connection, actor, caseNumber);
            return view.documents().stream()
                    .map(document -> toSummary(view, document, actor))
                    .toList();
        });
    }

    private Summary toSummary(View view, Document document, Actor actor) {
        SortedMap<String, Instant> signed = new TreeMap<>();
        SortedMap<String, Instant> sealed = new TreeMap<>();
        for (Signed one : view.repository().findSignatures(document.number())) {
            if (one.signature().isEmpty()) {
                sealed.put(alias(one), one.at());
            } else if (context.registers()
                    .findKey(one.signature().get().keyId())
                    .allows(one.at())) {
                signed.put(one.signer(), one.at());
            }
        }
        PreparedDocumentRepository.Details details = document.details();
        boolean canSign = actor.agent().isEmpty()
                && view.party()
                        .filter(name -> details.signers().contains(name) && !signed.containsKey(name))
                        .isPresent()
                && view.caseEntity().endedAt().isEmpty()
                && view.repository().findLatest(details.name()).equals(Optional.of(document));
        return new Summary(
                document.number(), details.name(), details.definitionId(), details.signers(), signed, sealed, canSign);
    }

    @Override
    public boolean isKeyBlocked(String keyId) {
        return !new TrustRegisters(context.module().shard())
                .findKey(keyId)
                .allows(context.module().clock().instant());
    }

    @Override
    public Optional<String> findSigningTask(Actor actor, String caseNumber, String document) {
        UserTaskService tasks = context.module().services().direct().service(UserTaskService.class);
        return tasks.inbox(actor, caseNumber).stream()
                .filter(task -> task.group().isEmpty() && asksOnlyForSignature(task, document))
                .map(UserTaskService.Task::id)
                .findFirst();
    }

    private boolean asksOnlyForSignature(UserTaskService.Task task, String document) {
        ProcessMetadata process = context.module().models().process(task.definitionId());
        return process.flows().stream()
                        .anyMatch(flow -> flow.source().equals(task.element())
                                && process.templates().get(flow.target()) instanceof CheckSignatureTask check
                                && check.document().equals(document))
                && context.module()
                        .models()
                        .forms(task.definitionId())
                        .filter(form -> form.id().equals(process.taskForms().get(task.element())))
                        .flatMap(form -> form.fields().stream())
                        .allMatch(FormField::readOnly);
    }

    private static String alias(Signed seal) {
        return seal.signer().substring(PreparedDocumentRepository.SEAL.length());
    }

    @Override
    public Content get(Actor actor, String caseNumber, int number) {
        return context.module()
                .shard()
                .disclosures()
                .disclose(session -> context.run(connection -> {
                    View view = view(connection, actor, caseNumber);
                    DataRequest request = DataRequest.ofCase(
                            DataRequest.Reader.of(actor),
                            DataRequest.Channel.CERTIFICATE,
                            view.caseEntity(),
                            view.get(number).details().personal());
                    String text = view.repository().readText(number);
                    if (!session.request(request.withItem("document " + number)).isEmpty()) {
                        throw new EngineException.NotPermitted("signature.denied", Map.of());
                    }
                    List<PartySignature> signatures = new ArrayList<>();
                    SortedMap<String, byte[]> seals = new TreeMap<>();
                    view.repository()
                            .findSignatures(number)
                            .forEach(one -> one.signature()
                                    .ifPresentOrElse(
                                            signature -> signatures.add(new PartySignature(
                                                    one.signer(),
                                                    signature,
                                                    one.evidence(),
                                                    context.registers()
                                                            .findKey(signature.keyId())
                                                            .blockedFrom())),
                                            () -> seals.put(alias(one), one.evidence())));
                    return new Content(text, signatures, seals);
                }));
    }

    @Override
    public void sign(Actor actor, String caseNumber, int number, PasskeySignature signature) {
        String text = context.run(connection -> requireSignable(connection, actor, caseNumber, number)
                .repository()
                .readText(number));
        try {
            signature.verify(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException wrong) {
            throw new EngineException.NotPermitted("signature.wrong", Map.of());
        }
        TimeStamp stamp = context.office().timeStamps().stamp(signature.signature());
        context.module().transactions().executeWithRetry(actor, connection -> {
            EngineTransaction.of(connection).cases().lock(caseNumber);
            View view = requireSignable(connection, actor, caseNumber, number);
            if (!context.registers().findKey(signature.keyId()).allows(stamp.time())) {
                throw new EngineException.NotPermitted("signature.blocked", Map.of());
            }
            PreparedDocumentRepository.Details details = view.get(number).details();
            Set<String> subjects = new HashSet<>(details.subjects());
            subjects.add(EngineTransaction.of(connection)
                    .parties()
                    .findSubjectId(view.caseEntity(), actor.personId())
                    .orElseThrow());
            String signer = view.party().orElseThrow();
            view.repository()
                    .putSignature(
                            number,
                            new Signed(signer, stamp.time(), Optional.of(signature), stamp.encoded()),
                            subjects);
            CaseEventRecorder events =
                    new CaseEventRecorder(connection, view.caseEntity().rootId());
            events.add(events.newTransition("document-signed")
                    .with("document", details.name())
                    .with("hash", Sha256.base64Url(text))
                    .with("signer", signer)
                    .with("signature", Sha256.base64Url(signature.signature())));
        });
    }

    /** Returns whether an event states the signature among these arguments of {@link #sign}. */
    static boolean states(List<Object> arguments, ParsedTransition event) {
        PasskeySignature signature = (PasskeySignature) arguments.getLast();
        return event.text("signature").equals(Sha256.base64Url(signature.signature()))
                && signature.isFor(Base64.getUrlDecoder().decode(event.text("hash")));
    }

    private View requireSignable(Connection connection, Actor actor, String caseNumber, int number) {
        View view = view(connection, actor, caseNumber);
        if (!toSummary(view, view.get(number), actor).canSign()) {
            throw new EngineException.NotPermitted("signature.not-wanted", Map.of());
        }
        return view;
    }
}
