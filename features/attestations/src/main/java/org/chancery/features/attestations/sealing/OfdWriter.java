package org.chancery.features.attestations.sealing;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.Certificate;
import java.util.Locale;
import java.util.Map;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1GeneralizedTime;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERIA5String;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.gm.GMObjectIdentifiers;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.pki.BouncyCastle;
import org.chancery.features.attestations.pki.Seal;
import org.chancery.features.attestations.pki.Signer;
import org.chancery.printing.PrintedDocument;
import org.dom4j.DocumentException;
import org.ofdrw.core.basicStructure.ofd.docInfo.CustomDatas;
import org.ofdrw.core.basicStructure.ofd.docInfo.DocUsage;
import org.ofdrw.gm.ses.v1.SES_ESPictrueInfo;
import org.ofdrw.gm.ses.v1.SES_Header;
import org.ofdrw.gm.ses.v4.CertInfoList;
import org.ofdrw.gm.ses.v4.SES_CertList;
import org.ofdrw.gm.ses.v4.SES_ESPropertyInfo;
import org.ofdrw.gm.ses.v4.SES_SealInfo;
import org.ofdrw.gm.ses.v4.SESeal;
import org.ofdrw.graphics2d.OFDGraphicsDocument;
import org.ofdrw.reader.OFDReader;
import org.ofdrw.sign.OFDSigner;
import org.ofdrw.sign.SignMode;
import org.ofdrw.sign.signContainer.SESV4Container;
import org.ofdrw.sign.stamppos.NormalStampPos;

/**
 * Writes a typeset document as OFD (GB/T 33190), and seals it with SM2 (GB/T 38540). The pages are outlines, so they need
 * no font, and the document's fields are in its metadata. The library works in temporary directories, which it deletes.
 */
public final class OfdWriter {

    private static final double MILLIMETRES_PER_POINT = 25.4 / 72;
    /** GB/T 38540, 6.1.1.3: the seal of an organisation. */
    private static final int OFFICIAL_SEAL = 3;

    private OfdWriter() {}

    /**
     * @param seal an SM2 key
     * @param data the fields, by their Chinese labels
     */
    public static byte[] write(
            PrintedDocument printed,
            String title,
            String sealName,
            Map<String, String> data,
            Seal seal,
            OfficeService.Office office)
            throws IOException, GeneralSecurityException {
        ByteArrayOutputStream unsigned = new ByteArrayOutputStream();
        PrintedDocument.Area area = printed.sealArea();
        double pageHeight;
        try (PDDocument pdf = Loader.loadPDF(printed.pdf());
                OFDGraphicsDocument ofd = new OFDGraphicsDocument(unsigned)) {
            PDFRenderer pages = new PDFRenderer(pdf);
            pages.setImageDownscalingOptimizationThreshold(0); // or the QR code would get one pixel per millimetre
            for (int number = 0; number < pdf.getNumberOfPages(); number++) {
                PDRectangle size = pdf.getPage(number).getMediaBox();
                pages.renderPageToGraphics(
                        number, ofd.newPage(toMillimetres(size.getWidth()), toMillimetres(size.getHeight())), (float)
                                MILLIMETRES_PER_POINT);
            }
            pageHeight = pdf.getPage(area.page()).getMediaBox().getHeight();
            CustomDatas fields = new CustomDatas();
            data.forEach(fields::addCustomData);
            ofd.ofdDir
                    .getOfd()
                    .getDocBody()
                    .getDocInfo()
                    .setTile(title)
                    .setAuthor(sealName)
                    .setDocUsage(DocUsage.Normal)
                    .setCustomDatas(fields);
        } catch (DocumentException e) {
            throw new IOException(e);
        }
        Certificate certificate = new JcaX509CertificateConverter()
                .setProvider(BouncyCastle.PROVIDER)
                .getCertificate(seal.certificate());
        ByteArrayOutputStream sealed = new ByteArrayOutputStream();
        try (OFDReader reader = new OFDReader(new ByteArrayInputStream(unsigned.toByteArray()));
                OFDSigner signer = new OFDSigner(reader, sealed)) {
            signer.setSignMode(SignMode.WholeProtected)
                    .setSignContainer(new SESV4Container(
                            seal.key(),
                            createSeal(printed, sealName, seal, certificate),
                            certificate,
                            value -> office.timeStamps().stamp(value).encoded()))
                    .addApPos(new NormalStampPos(
                            area.page() + 1,
                            toMillimetres(area.x()),
                            toMillimetres(pageHeight - area.y() - area.height()),
                            toMillimetres(area.width()),
                            toMillimetres(area.height())))
                    .exeSign();
        }
        return sealed.toByteArray();
    }

    /** Binds the picture to the certificate (GB/T 38540, 6.1). The department is also the maker of its seal. */
    private static SESeal createSeal(PrintedDocument printed, String name, Seal seal, Certificate certificate)
            throws IOException, GeneralSecurityException {
        long diameter = Math.round(toMillimetres(printed.sealArea().width()));
        ASN1GeneralizedTime from = new ASN1GeneralizedTime(seal.certificate().getNotBefore(), Locale.ROOT);
        SES_SealInfo info = new SES_SealInfo()
                .setHeader(new SES_Header(SES_Header.V4, new DERIA5String("Chancery")))
                .setEsID(Signer.fingerprint(seal.certificate()))
                .setProperty(new SES_ESPropertyInfo()
                        .setType(new ASN1Integer(OFFICIAL_SEAL))
                        .setName(new DERUTF8String(name))
                        .setCertListType(SES_ESPropertyInfo.CertListType)
                        .setCertList(
                                new SES_CertList(new CertInfoList().add(new DEROctetString(certificate.getEncoded()))))
                        .setCreateDate(from)
                        .setValidStart(from)
                        .setValidEnd(new ASN1GeneralizedTime(seal.certificate().getNotAfter(), Locale.ROOT)))
                .setPicture(new SES_ESPictrueInfo()
                        .setType("PNG")
                        .setData(printed.sealPicture())
                        .setWidth(diameter)
                        .setHeight(diameter));
        Signature signature = Signature.getInstance("SM3withSM2", seal.provider());
        signature.initSign(seal.key());
        signature.update(info.getEncoded(ASN1Encoding.DER));
        return new SESeal()
                .seteSealInfo(info)
                .setCert(certificate)
                .setSignAlgID(GMObjectIdentifiers.sm2sign_with_sm3)
                .setSignedValue(signature.sign());
    }

    private static double toMillimetres(double points) {
        return points * MILLIMETRES_PER_POINT;
    }
}
