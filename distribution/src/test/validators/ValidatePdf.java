import eu.europa.esig.dss.model.FileDocument;
import eu.europa.esig.dss.spi.DSSUtils;
import eu.europa.esig.dss.spi.validation.CommonCertificateVerifier;
import eu.europa.esig.dss.spi.x509.CommonTrustedCertificateSource;
import eu.europa.esig.dss.validation.SignedDocumentValidator;
import java.io.File;
import org.verapdf.gf.foundry.VeraGreenfieldFoundryProvider;
import org.verapdf.pdfa.Foundries;
import org.verapdf.pdfa.flavours.PDFAFlavour;

/** Prints what EU DSS and veraPDF say of each PDF. The first argument is the trusted authority. */
class ValidatePdf {

    public static void main(String[] arguments) throws Exception {
        VeraGreenfieldFoundryProvider.initialise();
        var trusted = new CommonTrustedCertificateSource();
        trusted.addCertificate(DSSUtils.loadCertificate(new File(arguments[0])));
        var certificates = new CommonCertificateVerifier(true);
        certificates.setTrustedCertSources(trusted);
        for (int i = 1; i < arguments.length; i++) {
            File file = new File(arguments[i]);
            var validator = SignedDocumentValidator.fromDocument(new FileDocument(file));
            validator.setCertificateVerifier(certificates);
            var report = validator.validateDocument().getSimpleReport();
            String id = report.getFirstSignatureId();
            System.out.println(file + " " + report.getIndication(id) + " " + report.getSignatureFormat(id));
            report.getSignatureTimestamps(id)
                    .forEach(stamp -> System.out.println(file + " time stamp " + stamp.getIndication()));
            report.getAdESValidationErrors(id).forEach(error -> System.out.println("  " + error.getValue()));
            try (var parser = Foundries.defaultInstance().createParser(file, PDFAFlavour.PDFA_3_B)) {
                var result = Foundries.defaultInstance()
                        .createValidator(PDFAFlavour.PDFA_3_B, false)
                        .validate(parser);
                System.out.println(file + " PDF/A-3b " + result.isCompliant());
                result.getTestAssertions().forEach(failed -> System.out.println("  " + failed.getMessage()));
            }
        }
    }
}
