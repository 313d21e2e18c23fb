package org.chancery.features.attestations.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.print.DocumentSealer;
import org.chancery.console.print.FileFormat;
import org.chancery.console.print.Printout;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.features.attestations.AttestationProperties;
import org.chancery.features.attestations.DossierRecordService;
import org.chancery.features.attestations.pki.Seal;
import org.chancery.features.attestations.pki.SealStore;
import org.chancery.features.attestations.pki.Signer;
import org.chancery.features.attestations.sealing.OfdWriter;
import org.chancery.features.attestations.sealing.PdfSeal;
import org.chancery.ledger.Sha256;
import org.chancery.printing.PrintedDocument;
import org.springframework.stereotype.Component;

/** Seals documents with the key of their department, or with the office's if the department has none. */
@Component
record DepartmentSealer(AttestationScreenContext context, AttestationProperties settings) implements DocumentSealer {

    @Override
    public boolean canSeal(String department, FileFormat format) {
        return EngineModules.isEnabled("attestations")
                && findSeal(department, format).isPresent();
    }

    private Optional<Seal> findSeal(String department, FileFormat format) {
        return Stream.of(department, SealStore.OFFICE)
                .filter(alias -> !alias.matches(
                        "(%s|%s)(-.*)?|.*%s".formatted(SealStore.ISSUER, SealStore.TIME_STAMPS, SealStore.SM2_SUFFIX)))
                .map(alias -> format == FileFormat.OFD ? alias + SealStore.SM2_SUFFIX : alias)
                .flatMap(alias -> context.office().seals().find(alias).stream())
                .findFirst();
    }

    @Override
    public byte[] seal(Actor downloader, Printout printout, PrintedDocument printed, FileFormat format) {
        String department = printout.content().department();
        Seal seal = findSeal(department, format).orElseThrow();
        try {
            PrintedDocument document = withOwnPicture(printed, department);
            if (format == FileFormat.OFD) {
                Map<String, String> data = new LinkedHashMap<>();
                printout.values()
                        .get("allFields")
                        .rows()
                        .forEach(row -> data.put(
                                row.get("value").label(), row.get("value").chinese()));
                return OfdWriter.write(
                        document,
                        printout.text("documentTitle"),
                        printout.text("issuingDepartment"),
                        data,
                        seal,
                        context.office());
            }
            DossierRecordService records = context.engine().service(DossierRecordService.class);
            String record = records.recordSealing(
                    downloader,
                    PdfSeal.EVENT,
                    Signer.fingerprint(seal.certificate()),
                    Sha256.base64Url(document.pdf()));
            return PdfSeal.apply(document, records.receipt(record), seal, context.office());
        } catch (IOException | GeneralSecurityException e) {
            throw new EngineException.Failed(seal + " cannot seal a document", e);
        }
    }

    private PrintedDocument withOwnPicture(PrintedDocument printed, String department) throws IOException {
        Path file = Path.of(settings.sealPictures(), department + ".png");
        return settings.sealPictures().isEmpty() || !department.matches("[\\w-]+") || !Files.exists(file)
                ? printed
                : new PrintedDocument(printed.pdf(), Files.readAllBytes(file), printed.sealArea(), printed.previews());
    }
}
