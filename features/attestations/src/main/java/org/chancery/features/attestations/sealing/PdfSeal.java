package org.chancery.features.attestations.sealing;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SignatureException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDAppearanceContentStream;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDDocumentNameDictionary;
import org.apache.pdfbox.pdmodel.PDEmbeddedFilesNameTreeNode;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.common.PDStream;
import org.apache.pdfbox.pdmodel.common.filespecification.PDComplexFileSpecification;
import org.apache.pdfbox.pdmodel.common.filespecification.PDEmbeddedFile;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationWidget;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAppearanceStream;
import org.apache.pdfbox.pdmodel.interactive.digitalsignature.PDSignature;
import org.apache.pdfbox.pdmodel.interactive.digitalsignature.SignatureOptions;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1InputStream;
import org.bouncycastle.cert.X509CRLHolder;
import org.chancery.engine.spi.conformance.RecordEventReader;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.pki.CadesSignature;
import org.chancery.features.attestations.pki.Seal;
import org.chancery.features.attestations.pki.Signer;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptText;
import org.chancery.printing.PrintedDocument;

/**
 * A PAdES seal (ETSI EN 319 142-1, level B-T) on a PDF. The file has two revisions: the typeset document, whose hash the
 * ledger records, and an update with the receipt of that record, the seal's picture and the signature.
 *
 * @param receipt the attached receipt, which is not verified yet
 */
public record PdfSeal(CadesSignature signature, byte[] receipt) {

    /** The type of the event that records a file. */
    public static final String EVENT = "file-sealed";

    private static final String RECEIPT = "document.receipt";
    private static final String END_OF_REVISION = "%%EOF\n";
    /** Room for the signature with its chain, and the time stamp with its chain. */
    private static final int SIGNATURE_BYTES = 32_000;

    /** @param receipt of an {@link #EVENT} with the hashes of the document and of the seal's certificate */
    public static byte[] apply(PrintedDocument printed, String receipt, Seal seal, OfficeService.Office office)
            throws IOException {
        Instant now = office.clock().instant();
        try (PDDocument document = Loader.loadPDF(printed.pdf());
                SignatureOptions options = new SignatureOptions()) {
            PDSignature signature = new PDSignature();
            signature.setFilter(PDSignature.FILTER_ADOBE_PPKLITE);
            signature.setSubFilter(PDSignature.SUBFILTER_ETSI_CADES_DETACHED);
            signature.setSignDate(GregorianCalendar.from(now.atZone(ZoneOffset.UTC)));
            options.setPreferredSignatureSize(SIGNATURE_BYTES);
            options.setPage(printed.sealArea().page());
            document.addSignature(
                    signature,
                    content -> CadesSignature.createForPdf(seal, office.timeStamps(), content.readAllBytes())
                            .encoded(),
                    options);
            showPicture(document, printed);
            attach(document, receipt.getBytes(StandardCharsets.UTF_8), signature.getSignDate());
            addRevocationLists(document, office.seals().revocationLists(now));
            ByteArrayOutputStream sealed = new ByteArrayOutputStream();
            document.saveIncremental(sealed);
            return sealed.toByteArray();
        }
    }

    private static void showPicture(PDDocument document, PrintedDocument printed) throws IOException {
        PrintedDocument.Area area = printed.sealArea();
        PDAppearanceStream picture = new PDAppearanceStream(document);
        picture.setResources(new PDResources());
        picture.setBBox(new PDRectangle(area.width(), area.height()));
        try (PDAppearanceContentStream stream = new PDAppearanceContentStream(picture)) {
            stream.drawImage(
                    PDImageXObject.createFromByteArray(document, printed.sealPicture(), "seal"),
                    0,
                    0,
                    area.width(),
                    area.height());
        }
        PDAnnotationWidget widget =
                document.getSignatureFields().getFirst().getWidgets().getFirst();
        widget.setRectangle(new PDRectangle(area.x(), area.y(), area.width(), area.height()));
        widget.getAppearance().setNormalAppearance(picture);
    }

    /** Adds an associated file, as ISO 19005-3, annex E requires. */
    private static void attach(PDDocument document, byte[] receipt, Calendar time) throws IOException {
        PDEmbeddedFile content = new PDEmbeddedFile(document, new ByteArrayInputStream(receipt), COSName.FLATE_DECODE);
        content.setSubtype("text/plain");
        content.setModDate(time);
        PDComplexFileSpecification file = new PDComplexFileSpecification();
        file.setFile(RECEIPT);
        file.setFileUnicode(RECEIPT);
        file.setEmbeddedFile(content);
        file.setEmbeddedFileUnicode(content);
        file.getCOSObject().setName("AFRelationship", "Supplement");
        PDEmbeddedFilesNameTreeNode files = new PDEmbeddedFilesNameTreeNode();
        files.setNames(Map.of(RECEIPT, file));
        new PDDocumentNameDictionary(document.getDocumentCatalog()).setEmbeddedFiles(files);
        document.getDocumentCatalog().getCOSObject().setItem("AF", new COSArray(List.of(file)));
    }

    /** Adds a document security store (ISO 32000-2, 12.8.4.3), for validators that cannot fetch the lists. */
    private static void addRevocationLists(PDDocument document, List<X509CRLHolder> lists) throws IOException {
        COSArray streams = new COSArray();
        for (X509CRLHolder list : lists) {
            streams.add(new PDStream(document, new ByteArrayInputStream(list.getEncoded())));
        }
        if (!lists.isEmpty()) {
            COSDictionary store = new COSDictionary();
            store.setItem("CRLs", streams);
            document.getDocumentCatalog().getCOSObject().setItem("DSS", store);
        }
    }

    /**
     * Verifies that one signature covers the whole file, and that the attached receipt is about this document and this
     * seal. The ledger thus vouches for the seal, and no certification authority is needed.
     *
     * @throws GeneralSecurityException if the file is not sealed, or was changed
     */
    public static PdfSeal verify(byte[] pdf) throws GeneralSecurityException {
        try (PDDocument document = Loader.loadPDF(pdf)) {
            PDSignature dictionary = document.getSignatureDictionaries().getFirst();
            int[] range = dictionary.getByteRange();
            String gap = new String(pdf, range[1], range[2] - range[1], StandardCharsets.ISO_8859_1);
            require(range.length == 4
                    && range[0] == 0
                    && range[2] + range[3] == pdf.length
                    && gap.startsWith("<")
                    && gap.endsWith(">"));
            byte[] padded = HexFormat.of().parseHex(gap, 1, gap.length() - 1);
            byte[] encoded;
            try (ASN1InputStream in = new ASN1InputStream(padded)) {
                encoded = in.readObject().getEncoded(ASN1Encoding.DER);
            }
            require(Arrays.equals(padded, Arrays.copyOf(encoded, padded.length)));
            CadesSignature signature = CadesSignature.verify(encoded, dictionary.getSignedContent(pdf));
            byte[] receipt;
            try (InputStream in = document.getDocumentCatalog()
                    .getNames()
                    .getEmbeddedFiles()
                    .getValue(RECEIPT)
                    .getEmbeddedFile()
                    .createInputStream()) {
                receipt = in.readNBytes(ReceiptText.MAX_BYTES);
            }
            int firstRevision =
                    new String(pdf, StandardCharsets.ISO_8859_1).indexOf(END_OF_REVISION) + END_OF_REVISION.length();
            ReceiptText text = ReceiptText.parse(receipt);
            require(
                    RecordEventReader.INSTANCE
                            .read(text.index(), text.openedRecord().getBytes(StandardCharsets.UTF_8))
                            .stream()
                            .anyMatch(event -> event.type().equals(EVENT)
                                    && event.text("certificate")
                                            .equals(Signer.fingerprint(
                                                    signature.signer().certificate()))
                                    && event.text("content")
                                            .equals(Sha256.base64Url(Arrays.copyOf(pdf, firstRevision)))));
            return new PdfSeal(signature, receipt);
        } catch (IOException | MalformedTextException | RuntimeException e) {
            throw new SignatureException(
                    "the file is damaged, or has no seal", e); // the parsers throw undeclared exceptions
        }
    }

    private static void require(boolean holds) throws SignatureException {
        if (!holds) {
            throw new SignatureException("the seal does not cover this file");
        }
    }
}
