package org.chancery.processes.registration;

import java.util.Map;
import java.util.Optional;
import org.chancery.engine.CaseService.Status;
import org.chancery.engine.ServiceTaskHandler;

/**
 * Ends the case without a registration. The case shows the reason and legal basis of the rejecting clerk, not those of
 * the earlier check, because 市场主体登记管理条例 Art 20 requires the reasons to be stated.
 */
final class RejectRegistrationHandler implements ServiceTaskHandler {

    /** The check's result for an application without defects. */
    private static final String COMPLETE = "COMPLETE";
    /** The reason if a clerk rejects an application that passed the check. */
    static final String NOT_REGISTRABLE = "NOT_REGISTRABLE";

    private static final Map<String, String> LEGAL_BASES = Map.of(
            "art-12", "《市场主体登记管理条例》第十二条",
            "art-14", "《市场主体登记管理条例》第十四条",
            "art-15", "《市场主体登记管理条例》第十五条",
            "art-19", "《市场主体登记管理条例》第十九条第二款",
            "art-20", "《市场主体登记管理条例》第二十条");

    @Override
    public void run(Context context) {
        text(context, "refusalGround")
                .map(LEGAL_BASES::get)
                .ifPresent(legalBasis -> context.setVariable("ground", legalBasis));
        if (text(context, "reason").filter(COMPLETE::equals).isPresent()) {
            context.setVariable("reason", NOT_REGISTRABLE);
        }
        context.setStatus(Status.REFUSED);
        context.setVariable("closed", true);
    }

    static Iterable<String> legalBases() {
        return LEGAL_BASES.values();
    }

    private static Optional<String> text(Context context, String variable) {
        return context.variable(variable).map(String.class::cast);
    }
}
