/** The demo's office: its personas, example cases and guided tour. */
package org.chancery.demo.office;
