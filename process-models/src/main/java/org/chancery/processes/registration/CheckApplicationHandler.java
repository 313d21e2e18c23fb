package org.chancery.processes.registration;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.rules.CitizenId;
import org.chancery.rules.LegalClock;
import org.chancery.rules.UnifiedSocialCreditCode;

/**
 * Derives the inputs of the completeness decision. Personal data is reduced to booleans, so that anyone can re-evaluate
 * the decision.
 */
final class CheckApplicationHandler implements ServiceTaskHandler {

    private final LegalClock clock;
    private final RegistrationReferenceData data;

    CheckApplicationHandler(LegalClock clock, RegistrationReferenceData data) {
        this.clock = clock;
        this.data = data;
    }

    @Override
    public void run(Context context) {
        LocalDate today = clock.toLocalDate(context.now());
        checkPersons(context, today);
        checkCompany(context);
        context.setVariable(
                "staffClass",
                InvoiceRiskClassifier.staff(number(context, "staffExpected").intValue()));
        context.setVariable("capitalClass", InvoiceRiskClassifier.capital(number(context, "registeredCapital")));
        if (context.variable("supplementRounds").isEmpty()) {
            context.setVariable("supplementRounds", 0L);
        }
    }

    /**
     * The public decision inputs are aggregates that identify no individual. Findings about a person are encrypted with
     * their subject key, so only case participants can read them, until that person is erased.
     */
    private void checkPersons(Context context, LocalDate today) {
        Optional<String> legalRep = context.personalField("legalRepId").filter(id -> CitizenId.isValid(id, today));
        boolean adult = legalRep.filter(id -> CitizenId.parse(id, today).isAdultOn(today))
                .isPresent();
        boolean barred = legalRep.filter(id -> data.isBarred(id, today)).isPresent();
        boolean agent = context.personalField("agentId")
                .filter(id -> CitizenId.isValid(id, today))
                .isPresent();
        List<String> holders = FormListParser.column(context.personalField("naturalShareholders"), "shareholderId");
        List<String> companies = corporateShareholderCodes(context);
        // a company without shareholders also fails, since there is no identity to confirm
        boolean shareholders = !(holders.isEmpty() && companies.isEmpty())
                && holders.stream().allMatch(id -> CitizenId.isValid(id, today));
        context.setPersonalField("legalRepIdValid", "legalRep", String.valueOf(legalRep.isPresent()));
        context.setPersonalField("legalRepAdult", "legalRep", String.valueOf(adult));
        context.setPersonalField("legalRepBarred", "legalRep", String.valueOf(barred));
        context.setPersonalField("agentIdValid", "agent", String.valueOf(agent));
        context.setPersonalField("shareholderIdsValid", "applicant", String.valueOf(shareholders));
        // A bar must not show in a fact or in the path, or anyone could look up a stranger by applying. The registrar
        // sees it, and IssueLicenceHandler enforces it. The age is part of the number that the applicant entered.
        context.setVariable("representativeEligible", legalRep.isEmpty() || adult);
        context.setVariable("identitiesConfirmed", legalRep.isPresent() && agent && shareholders);
    }

    private static List<String> corporateShareholderCodes(Context context) {
        return FormListParser.column(context.variable("corporateShareholders"), "corporateCode");
    }

    private static BigDecimal number(Context context, String variable) {
        return context.variable(variable)
                .map(value -> new BigDecimal(value.toString()))
                .orElse(BigDecimal.ZERO);
    }

    private void checkCompany(Context context) {
        context.setVariable(
                "shareholderCodesValid",
                corporateShareholderCodes(context).stream().allMatch(UnifiedSocialCreditCode::isValid));
        context.setVariable(
                "nameFree", CompanyNameRegister.isAvailable(context.registers(), text(context, "companyName")));
        context.setVariable("addressKnown", data.isKnownAddress(text(context, "division"), text(context, "address")));
        boolean licenceFirst =
                FormListParser.items(context.variable("scope")).stream().anyMatch(data::requiresPriorLicence);
        context.setVariable(
                "preLicenceMissing", licenceFirst && text(context, "preLicence").isBlank());
    }

    private static String text(Context context, String variable) {
        return context.variable(variable).map(String.class::cast).orElse("");
    }
}
