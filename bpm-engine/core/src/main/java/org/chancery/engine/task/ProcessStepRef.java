package org.chancery.engine.task;

/** Identifies an element of a process across all versions. */
record ProcessStepRef(String process, String element) {

    /** @param name a reference in that process's model: {@code check}, or {@code permit/check} for another process */
    static ProcessStepRef parse(String name, String process) {
        int slash = name.indexOf('/');
        return slash < 0
                ? new ProcessStepRef(process, name)
                : new ProcessStepRef(name.substring(0, slash), name.substring(slash + 1));
    }
}
