/** What applicants are told: on a screen, and by e-mail. */
package org.chancery.console.notices;
