package org.chancery.console.invitations;

import java.util.HexFormat;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.value.TypedText;
import org.chancery.ledger.Sha256;

/**
 * The approver's half of an invitation: 64 random bits in four groups of hexadecimal digits, which can be read aloud.
 */
public record InvitationCode(String text) {

    static InvitationCode generate() {
        return new InvitationCode(
                HexFormat.of().withUpperCase().formatHex(AesGcm.randomBytes(8)).replaceAll("(.{4})(?!$)", "$1-"));
    }

    /** Ignores case, spaces and hyphens. */
    public String hash() {
        return Sha256.base64Url(TypedText.toCode(text));
    }

    @Override
    public String toString() {
        return "InvitationCode[hidden]";
    }
}
