package org.chancery.features.attestations.pki;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SignatureException;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.cms.Attribute;
import org.bouncycastle.asn1.cms.AttributeTable;
import org.bouncycastle.asn1.cms.CMSAttributes;
import org.bouncycastle.asn1.cms.Time;
import org.bouncycastle.asn1.ess.ESSCertIDv2;
import org.bouncycastle.asn1.ess.SigningCertificateV2;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.cert.X509CRLHolder;
import org.bouncycastle.cms.CMSAttributeTableGenerator;
import org.bouncycastle.cms.CMSException;
import org.bouncycastle.cms.CMSProcessableByteArray;
import org.bouncycastle.cms.CMSSignedData;
import org.bouncycastle.cms.CMSSignedDataGenerator;
import org.bouncycastle.cms.DefaultSignedAttributeTableGenerator;
import org.bouncycastle.cms.SignerInformation;
import org.bouncycastle.cms.SignerInformationStore;
import org.bouncycastle.cms.jcajce.JcaSignerInfoGeneratorBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.util.CollectionStore;
import org.chancery.engine.api.EngineException;
import org.chancery.ledger.Sha256;

/**
 * A detached CAdES signature with a time stamp (ETSI EN 319 122-1, level B-T), whose signatures have been verified.
 *
 * @param encoded DER
 * @param value what the time stamp covers
 */
public record CadesSignature(byte[] encoded, byte[] value, Signer signer, TimeStamp timeStamp) {

    private static final ASN1ObjectIdentifier TIME_STAMP = PKCSObjectIdentifiers.id_aa_signatureTimeStampToken;

    /** @throws EngineException.NotPermitted if the seal is missing, or there is no time stamp */
    public static CadesSignature create(
            SealStore seals, String alias, TimeStampAuthority authority, byte[] content, Instant now) {
        return create(seals.require(alias), authority, content, Optional.of(now), seals.revocationLists(now));
    }

    /** Signs for PAdES (ETSI EN 319 142-1), where the PDF itself holds the claimed time and the revocation lists. */
    public static CadesSignature createForPdf(Seal seal, TimeStampAuthority authority, byte[] content) {
        return create(seal, authority, content, Optional.empty(), List.of());
    }

    private static CadesSignature create(
            Seal seal,
            TimeStampAuthority authority,
            byte[] content,
            Optional<Instant> time,
            List<X509CRLHolder> revocationLists) {
        try {
            AttributeTable signed = table(
                    PKCSObjectIdentifiers.id_aa_signingCertificateV2,
                    new SigningCertificateV2(
                            new ESSCertIDv2(Sha256.of(seal.certificate().getEncoded()))));
            CMSAttributeTableGenerator attributes = parameters -> {
                AttributeTable all = new DefaultSignedAttributeTableGenerator(signed)
                        .getAttributes(parameters)
                        .remove(CMSAttributes.signingTime);
                return time.map(now -> all.add(CMSAttributes.signingTime, new Time(Date.from(now))))
                        .orElse(all);
            };
            CMSSignedDataGenerator generator = new CMSSignedDataGenerator();
            generator.addSignerInfoGenerator(new JcaSignerInfoGeneratorBuilder(BouncyCastle.DIGESTS)
                    .setSignedAttributeGenerator(attributes)
                    .build(seal.newSigner(), seal.certificate()));
            generator.addCertificates(new CollectionStore<>(seal.chain()));
            generator.addCRLs(new CollectionStore<>(revocationLists));
            CMSSignedData data = generator.generate(new CMSProcessableByteArray(content));
            SignerInformation signer = data.getSignerInfos().iterator().next();
            AttributeTable unsigned = table(
                    TIME_STAMP,
                    ASN1Primitive.fromByteArray(
                            authority.stamp(signer.getSignature()).encoded()));
            CMSSignedData stamped = CMSSignedData.replaceSigners(
                    data, new SignerInformationStore(SignerInformation.replaceUnsignedAttributes(signer, unsigned)));
            return verify(stamped.getEncoded(ASN1Encoding.DER), content);
        } catch (IOException | CMSException | OperatorCreationException | GeneralSecurityException e) {
            throw new EngineException.Failed(seal + " cannot sign", e);
        }
    }

    private static AttributeTable table(ASN1ObjectIdentifier type, ASN1Encodable value) {
        return new AttributeTable(new Attribute(type, new DERSet(value)));
    }

    /** @throws GeneralSecurityException unless it has one signer, who has signed the content, and a time stamp */
    public static CadesSignature verify(byte[] encoded, byte[] content) throws GeneralSecurityException {
        try {
            CMSSignedData data = new CMSSignedData(new CMSProcessableByteArray(content), encoded);
            SignerInformation info = data.getSignerInfos().iterator().next();
            Signer signer = Signer.find(info.getSID(), data.getCertificates());
            if (data.getSignerInfos().size() != 1 || !info.verify(BouncyCastle.verifierOf(signer.certificate()))) {
                throw new SignatureException("the signature is wrong");
            }
            byte[] token = info.getUnsignedAttributes()
                    .get(TIME_STAMP)
                    .getAttributeValues()[0]
                    .toASN1Primitive()
                    .getEncoded(ASN1Encoding.DER);
            return new CadesSignature(
                    encoded, info.getSignature(), signer, TimeStamp.verify(token, info.getSignature()));
        } catch (IOException | CMSException | OperatorCreationException | RuntimeException e) {
            throw new SignatureException(
                    "the signature is damaged, or is for other content", e); // the parsers throw undeclared exceptions
        }
    }
}
