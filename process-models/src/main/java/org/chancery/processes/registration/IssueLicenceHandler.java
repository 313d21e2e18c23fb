package org.chancery.processes.registration;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.chancery.engine.EngineException;
import org.chancery.engine.RegisterStore;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.rules.UnifiedSocialCreditCode;

/**
 * Registers the company and issues its credit code. If the name was taken since the check, or the legal representative
 * is barred, nothing is issued and a clerk decides.
 */
final class IssueLicenceHandler implements ServiceTaskHandler {

    /** An enterprise registered by market regulation (GB 32100 table 1). */
    private static final String ENTERPRISE = "91";
    /** The legal basis that the completeness table gives for a name that is still taken. */
    private static final String NAME_TAKEN = "《市场主体登记管理条例》第十条、第二十条";

    /** The reason for an ineligible representative. A case arrives here with it only if a review has overruled it. */
    private static final String REPRESENTATIVE = "REPRESENTATIVE";

    /** The registrar's block of organisation codes. */
    private static final char BLOCK = 'M';

    @Override
    public void run(Context context) {
        RegisterStore registers = context.registers();
        String name = text(context, "companyName");
        if (!CompanyNameRegister.isAvailable(registers, name)) {
            context.setVariable("nameFree", false);
            context.setVariable("reason", "NAME_TAKEN");
            context.setVariable("ground", NAME_TAKEN);
            withhold(context);
            return;
        }
        boolean overruled =
                context.variable("reason").filter(REPRESENTATIVE::equals).isPresent();
        if (!overruled
                && context.personalField("legalRepBarred")
                        .filter("true"::equals)
                        .isPresent()) {
            context.setVariable("reason", REPRESENTATIVE);
            context.setVariable("ground", "《市场主体登记管理条例》第十二条");
            withhold(context);
            return;
        }
        String division = text(context, "division");
        UnifiedSocialCreditCode code =
                UnifiedSocialCreditCode.issue(ENTERPRISE, division, BLOCK, registers.next("est-serial"));
        if (!CompanyNameRegister.register(registers, name, code.value())) {
            throw new EngineException.NotCurrent(null); // the name was taken concurrently
        }
        context.setVariable("creditCode", code.value());
        context.setVariable("licenceIssued", true);
        long others = registers.next(addressCounter(division, text(context, "address"))) - 1;
        context.setVariable("companiesAtAddress", others);
        context.setVariable("addressClass", InvoiceRiskClassifier.address(others));
    }

    /** Also classifies the address, because a later decision may read that on any path. */
    private static void withhold(Context context) {
        long others = context.registers().current(addressCounter(text(context, "division"), text(context, "address")));
        context.setVariable("addressClass", InvoiceRiskClassifier.address(others));
        context.setVariable("licenceIssued", false);
    }

    /** Names the counter by the SHA-256 (base64url) of the address, because counters are stored permanently. */
    static String addressCounter(String division, String address) {
        try {
            byte[] place = (division + "/" + address).getBytes(StandardCharsets.UTF_8);
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(place);
            return "est-address/" + Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    private static String text(Context context, String variable) {
        return context.variable(variable)
                .map(String.class::cast)
                .orElseThrow(() -> new IllegalStateException("the application has no " + variable));
    }
}
