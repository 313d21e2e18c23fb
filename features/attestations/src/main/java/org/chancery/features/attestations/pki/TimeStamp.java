package org.chancery.features.attestations.pki;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SignatureException;
import java.time.Instant;
import java.util.Arrays;
import org.bouncycastle.cms.CMSException;
import org.bouncycastle.cms.CMSSignedData;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.tsp.TSPAlgorithms;
import org.bouncycastle.tsp.TSPException;
import org.bouncycastle.tsp.TimeStampToken;
import org.bouncycastle.tsp.TimeStampTokenInfo;
import org.chancery.ledger.Sha256;

/**
 * A time stamp token (RFC 3161) whose signature has been verified. Whether its authority is trusted is up to the caller.
 *
 * @param encoded DER
 */
public record TimeStamp(byte[] encoded, Instant time, Signer authority) {

    static final int MAX_BYTES = 16_000;

    /** @throws GeneralSecurityException unless the token is intact and stamps the content */
    public static TimeStamp verify(byte[] encoded, byte[] content) throws GeneralSecurityException {
        try {
            TimeStampToken token = new TimeStampToken(new CMSSignedData(encoded));
            Signer authority = Signer.find(token.getSID(), token.getCertificates());
            token.validate(BouncyCastle.verifierOf(authority.certificate()));
            TimeStampTokenInfo info = token.getTimeStampInfo();
            if (!info.getMessageImprintAlgOID().equals(TSPAlgorithms.SHA256)
                    || !Arrays.equals(info.getMessageImprintDigest(), Sha256.of(content))) {
                throw new SignatureException("the time stamp is for other content");
            }
            return new TimeStamp(encoded, info.getGenTime().toInstant(), authority);
        } catch (IOException | CMSException | TSPException | OperatorCreationException | RuntimeException e) {
            throw new SignatureException("the time stamp is damaged", e); // the parsers throw undeclared exceptions
        }
    }
}
