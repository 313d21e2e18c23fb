package org.chancery.demo.office;

/** How many of the demo's scenarios have been played. Thread-safe. */
public final class DemoProgress {

    private volatile int percent = 100;

    public void set(int played, int total) {
        percent = played * 100 / total;
    }

    public int percent() {
        return percent;
    }
}
