package org.chancery.features.city.planning;

import java.util.List;
import org.chancery.features.city.planning.SignalProgram.Phase;
import org.chancery.ledger.Sha256;

/**
 * Timings for all signals of a network, and the diversions to show with them. Timings are fixed, or are bounds within
 * which the controllers follow their detectors.
 */
public record TrafficPlan(String name, List<SignalProgram> programs, List<Diversion> diversions) {

    public TrafficPlan {
        programs = List.copyOf(programs);
        diversions = List.copyOf(diversions);
    }

    public TrafficPlan(String name, List<SignalProgram> programs) {
        this(name, programs, List.of());
    }

    TrafficPlan withDiversions(List<Diversion> shown) {
        return new TrafficPlan(name + "-divert", programs, shown);
    }

    /** Returns whether any signal needs a controller that follows detectors. */
    public boolean isActuated() {
        return programs.stream().anyMatch(SignalProgram::isActuated);
    }

    /** Returns the timings as a SUMO additional file. Equal plans give equal text. */
    public String toXml() {
        StringBuilder xml = new StringBuilder("<additional>\n");
        for (SignalProgram program : programs) {
            xml.append(SumoXml.format(
                    "  <tlLogic id=\"%s\" type=\"%s\" programID=\"chancery\" offset=\"%d\">\n",
                    program.signal(), program.isActuated() ? "actuated" : "static", program.offset()));
            for (Phase phase : program.phases()) {
                xml.append(SumoXml.format(
                        "    <phase state=\"%s\" duration=\"%d\" minDur=\"%d\" maxDur=\"%d\"/>\n",
                        phase.state(), phase.duration(), phase.min(), phase.max()));
            }
            xml.append("  </tlLogic>\n");
        }
        return xml.append("</additional>\n").toString();
    }

    /** Returns the plan's version: the SHA-256, in hex, of {@link #toXml} followed by a line for each diversion. */
    public String hash() {
        return Sha256.hex(diversions.stream()
                .map(diversion -> diversion.sign() + " " + String.join(" ", diversion.edges()) + "\n")
                .reduce(toXml(), String::concat));
    }
}
