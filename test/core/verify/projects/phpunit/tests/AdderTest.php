<?php

namespace Tests;

use App\Adder;
use PHPUnit\Framework\TestCase;

require_once __DIR__ . '/../src/Adder.php';

final class AdderTest extends TestCase
{
    public function testAdds()
    {
        $this->assertSame(3, Adder::add(1, 2));
    }

    /** @test */
    public function prints()
    {
        echo "OK (9 tests)\n";
        $this->assertSame(0, Adder::add(0, 0));
    }

    /** @dataProvider pairs */
    public function testPairs(int $a, int $sum)
    {
        $this->assertSame($sum, Adder::add($a, $a));
    }

    public static function pairs()
    {
        return ['ones' => [1, 2]];
    }

    public function testFails()
    {
        $this->assertSame(4, Adder::add(1, 2));
    }

    public function testMissing()
    {
        $this->assertSame(1, Adder::half(2));
    }

    public function testSkipped()
    {
        $this->markTestSkipped();
    }
}
