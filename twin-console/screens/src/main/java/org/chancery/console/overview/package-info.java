/** The administrator's start page. */
package org.chancery.console.overview;
