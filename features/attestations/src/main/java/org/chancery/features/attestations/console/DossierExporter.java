package org.chancery.features.attestations.console;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.chancery.audit.CaseProofPage;
import org.chancery.console.web.LogKeyFile;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Document;
import org.chancery.features.attestations.DossierRecordService;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.SignatureService;
import org.chancery.features.attestations.dossier.AsicContainer;
import org.chancery.features.attestations.dossier.Dossier;
import org.chancery.features.attestations.pki.CadesSignature;
import org.chancery.features.attestations.pki.SealStore;
import org.chancery.features.attestations.pki.Signer;
import org.chancery.features.registers.RegisterService;

/** Collects what a user may see of a case, and seals it. Their reads are recorded like any others. */
record DossierExporter(AttestationScreenContext context, LogKeyFile keyFile) {

    byte[] export(Actor user, String caseNumber) {
        OfficeService.Office office = context.office();
        String history = keyFile.history().orElse(CaseProofPage.EMPTY_HISTORY);
        SortedMap<String, byte[]> files = new TreeMap<>();
        BiConsumer<String, String> addText = (path, text) -> files.put(path, text.getBytes(StandardCharsets.UTF_8));
        CaseService.Status status =
                context.engine().cases().summary(user, caseNumber).status();
        DossierReport report = new DossierReport(context, user, caseNumber);

        addAttachments(user, caseNumber, files, report);
        for (SignatureService.Summary document : context.signatures().list(user, caseNumber)) {
            String path = Dossier.DOCUMENTS + document.number() + "-" + document.name() + Dossier.TEXT;
            SignatureService.Content content;
            try {
                content = context.signatures().get(user, caseNumber, document.number());
            } catch (EngineException.NotPermitted erasedOrDenied) {
                report.addOmitted(1);
                continue;
            }
            files.put(path, content.bytes());
            for (SignatureService.PartySignature signed : content.signatures()) {
                addText.accept(
                        path + "." + signed.signer() + Dossier.PASSKEY,
                        new Dossier.PasskeyFile(
                                        signed.signature(),
                                        signed.blockedFrom()
                                                .map(Instant::toString)
                                                .orElse(""))
                                .toJson());
                files.put(path + "." + signed.signer() + Dossier.TIME_STAMP, signed.timeStamp());
            }
            content.seals().forEach((alias, signature) -> files.put(path + "." + alias + Dossier.SEAL, signature));
            report.addDocument(path, document, content);
        }
        addText.accept(
                Dossier.STATUS, context.engine().service(RegisterService.class).statusExtract(user, caseNumber));
        // Read last, so that it has the records of everything above.
        CaseProofPage proof = context.engine().cases().proofPage(user, caseNumber);
        Stream.concat(proof.receipts().stream(), proof.deployment().stream())
                .forEach(receipt -> addText.accept(Dossier.RECEIPTS + receipt.index() + ".receipt", receipt.text()));
        if (context.engine().cases().summary(user, caseNumber).status() != status) {
            throw new EngineException.NotPermitted("dossier.changed", Map.of());
        }
        numberModels(proof.files()).forEach(addText);
        addText.accept(
                Dossier.PROOF_PAGE,
                proof.html(
                        office.url() + "/verify",
                        keyFile.policy(),
                        history,
                        context.time().zone()));
        addText.accept(Dossier.KEY_HISTORY, history);
        addText.accept(Dossier.POLICY, keyFile.policy());
        addText.accept(Dossier.REPORT, report.toHtml(office));
        DossierRecordService records = context.engine().service(DossierRecordService.class);
        String certificate =
                Signer.fingerprint(office.seals().require(SealStore.OFFICE).certificate());
        addText.accept(
                Dossier.EXPORT,
                records.receipt(records.recordSealing(user, Dossier.EVENT, certificate, Dossier.digest(files))));
        return AsicContainer.write(
                files,
                manifest -> CadesSignature.create(
                                office.seals(),
                                SealStore.OFFICE,
                                office.timeStamps(),
                                manifest,
                                office.clock().instant())
                        .encoded());
    }

    /** Returns the models by path. A path has only ASCII, so the numbers keep different names apart. */
    static Map<String, String> numberModels(Map<String, String> models) {
        Map<String, String> numbered = new TreeMap<>();
        new TreeMap<>(models)
                .forEach((name, text) -> numbered.put(
                        Dossier.MODELS + (numbered.size() + 1) + "-" + name.replaceAll("[^\\w.-]|\\.\\.", "_"), text));
        return numbered;
    }

    private void addAttachments(Actor user, String caseNumber, Map<String, byte[]> files, DossierReport report) {
        DocumentService service = context.engine().service(DocumentService.class);
        List<Document> all = service.documentSet(user, caseNumber).documents();
        List<Document> shown = all.stream()
                .filter(document -> document.state() == DocumentService.State.SHOWN)
                .toList();
        if (shown.stream().mapToLong(Document::size).sum() > AsicContainer.MAX_BYTES) {
            throw new EngineException.NotPermitted("dossier.too-large", Map.of());
        }
        for (Document document : shown) {
            String path = Dossier.ATTACHMENTS + (all.indexOf(document) + 1) + "."
                    + document.type().extension();
            files.put(path, service.content(user, caseNumber, document.id()).bytes());
            files.put(path + Dossier.SALT, document.salt().getBytes(StandardCharsets.US_ASCII));
            report.addAttachment(path, document);
        }
        report.addOmitted(all.size() - shown.size());
    }
}
