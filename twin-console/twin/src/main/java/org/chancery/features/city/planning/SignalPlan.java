package org.chancery.features.city.planning;

import java.util.List;
import java.util.Locale;
import org.chancery.features.city.planning.SignalProgram.Phase;
import org.chancery.ledger.Sha256;

/** Timings for all signals of a network: fixed ones, or bounds within which the controllers follow their detectors. */
public record SignalPlan(String name, List<SignalProgram> programs) {

    public SignalPlan {
        programs = List.copyOf(programs);
    }

    /** Returns whether any signal needs a controller that follows detectors. */
    public boolean isActuated() {
        return programs.stream().anyMatch(SignalProgram::isActuated);
    }

    /** Returns the plan as a SUMO additional file. Equal plans give equal text. */
    public String toXml() {
        StringBuilder xml = new StringBuilder("<additional>\n");
        for (SignalProgram program : programs) {
            xml.append(String.format(
                    Locale.ROOT,
                    "  <tlLogic id=\"%s\" type=\"%s\" programID=\"chancery\" offset=\"%d\">\n",
                    SumoXml.escape(program.signal()),
                    program.isActuated() ? "actuated" : "static",
                    program.offset()));
            for (Phase phase : program.phases()) {
                xml.append(String.format(
                        Locale.ROOT,
                        "    <phase state=\"%s\" duration=\"%d\" minDur=\"%d\" maxDur=\"%d\"/>\n",
                        phase.state(),
                        phase.duration(),
                        phase.min(),
                        phase.max()));
            }
            xml.append("  </tlLogic>\n");
        }
        return xml.append("</additional>\n").toString();
    }

    /** Returns the SHA-256 of {@link #toXml}, in hex. It names the plan's version. */
    public String hash() {
        return Sha256.hex(toXml());
    }
}
