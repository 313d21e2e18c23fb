package org.chancery.processes.est;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.Work;
import org.chancery.rules.CitizenId;
import org.chancery.rules.LegalClock;
import org.chancery.rules.UnifiedSocialCreditCode;

/**
 * Derives the inputs of the completeness decision. Personal data is reduced to booleans, so that anyone can re-evaluate
 * the decision.
 */
final class CheckParticulars implements Work {

    private final LegalClock clock;
    private final ReferenceData data;

    CheckParticulars(LegalClock clock, ReferenceData data) {
        this.clock = clock;
        this.data = data;
    }

    @Override
    public void run(Context context) {
        LocalDate today = clock.day(context.now());
        persons(context, today);
        particulars(context);
        context.set(
                "staffClass",
                InvoiceClasses.staff(number(context, "staffExpected").intValue()));
        context.set("capitalClass", InvoiceClasses.capital(number(context, "registeredCapital")));
        if (context.variable("supplementRounds").isEmpty()) {
            context.set("supplementRounds", 0L);
        }
    }

    /**
     * The public decision inputs are aggregates that identify no individual. Findings about a person are encrypted with
     * their subject key, so only case participants can read them, until that person is erased.
     */
    private void persons(Context context, LocalDate today) {
        Optional<String> legalRep = context.personal("legalRepId").filter(id -> CitizenId.isValid(id, today));
        boolean adult = legalRep.filter(id -> CitizenId.parse(id, today).isAdultOn(today))
                .isPresent();
        boolean barred = legalRep.filter(id -> data.isBarred(id, today)).isPresent();
        boolean agent = context.personal("agentId")
                .filter(id -> CitizenId.isValid(id, today))
                .isPresent();
        List<String> holders = Lists.column(context.personal("naturalShareholders"), "shareholderId");
        List<String> companies = companies(context);
        // a company without shareholders also fails, since there is no identity to confirm
        boolean shareholders = !(holders.isEmpty() && companies.isEmpty())
                && holders.stream().allMatch(id -> CitizenId.isValid(id, today));
        context.found("legalRepIdValid", "legalRep", String.valueOf(legalRep.isPresent()));
        context.found("legalRepAdult", "legalRep", String.valueOf(adult));
        context.found("legalRepBarred", "legalRep", String.valueOf(barred));
        context.found("agentIdValid", "agent", String.valueOf(agent));
        context.found("shareholderIdsValid", "applicant", String.valueOf(shareholders));
        context.set("representativeEligible", (legalRep.isEmpty() || adult) && !barred);
        context.set("identitiesConfirmed", legalRep.isPresent() && agent && shareholders);
    }

    private static List<String> companies(Context context) {
        return Lists.column(context.variable("corporateShareholders").map(String.class::cast), "corporateCode");
    }

    private static BigDecimal number(Context context, String variable) {
        return context.variable(variable)
                .map(value -> new BigDecimal(value.toString()))
                .orElse(BigDecimal.ZERO);
    }

    private void particulars(Context context) {
        context.set("shareholderCodesValid", companies(context).stream().allMatch(UnifiedSocialCreditCode::isValid));
        context.set("nameFree", CompanyNames.isFree(context.registers(), text(context, "companyName")));
        context.set("addressKnown", data.isKnownAddress(text(context, "division"), text(context, "address")));
        boolean licenceFirst = Lists.items(context.variable("scope").map(String.class::cast)).stream()
                .anyMatch(data::needsLicenceFirst);
        context.set(
                "preLicenceMissing", licenceFirst && text(context, "preLicence").isBlank());
    }

    private static String text(Context context, String variable) {
        return context.variable(variable).map(String.class::cast).orElse("");
    }
}
